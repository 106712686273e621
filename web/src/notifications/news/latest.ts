import type { NewsMessage } from './subscription';

const alertLifetimeMs = 24 * 60 * 60 * 1_000;

/**
 * Returns the messages for the top of the page. Each topic's newest urgent one comes first for a day, so that an
 * ordinary notice does not bury an alert. Each topic's newest message follows.
 * @param messages Newest first.
 */
export function selectLatest(messages: readonly NewsMessage[], now: number): NewsMessage[] {
  const alerts = messages.filter(
    ({ urgent, sentAt }) => urgent && now - Date.parse(sentAt) < alertLifetimeMs,
  );
  return [...new Set([...selectFirstOfEachTopic(alerts), ...selectFirstOfEachTopic(messages)])];
}

function selectFirstOfEachTopic(messages: readonly NewsMessage[]): NewsMessage[] {
  return messages.filter(
    (message) => message === messages.find(({ topicId }) => topicId === message.topicId),
  );
}
