import type { NewsMessage } from './subscription';

const alertLifetimeMs = 24 * 60 * 60 * 1_000;

/**
 * Returns the messages for the top of the page: each topic's newest one, and its newest urgent one for a day, so that
 * an ordinary notice does not bury an alert.
 * @param messages Newest first.
 */
export function selectLatest(messages: readonly NewsMessage[], now: number): NewsMessage[] {
  const alerts = messages.filter(
    ({ urgent, sentAt }) => urgent && now - Date.parse(sentAt) < alertLifetimeMs,
  );
  const isFirstOfTopic = (message: NewsMessage, among: readonly NewsMessage[]): boolean =>
    message === among.find(({ topicId }) => topicId === message.topicId);
  return messages.filter((message) => isFirstOfTopic(message, messages) || isFirstOfTopic(message, alerts));
}
