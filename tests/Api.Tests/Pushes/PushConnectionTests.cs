using System.Threading.Channels;
using Actors.Api.Hubs;
using Actors.Api.Pushes;
using Microsoft.AspNetCore.SignalR;

namespace Actors.Api.Tests.Pushes;

/// <summary>Tests that the queue of messages for a connected page is bounded.</summary>
public sealed class PushConnectionTests
{
    private static readonly SerializedHubMessage s_missedMessage = CreateMessage(-1);

    private readonly Channel<SerializedHubMessage> _sent = Channel.CreateUnbounded<SerializedHubMessage>();
    private readonly TaskCompletionSource _sendGate = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Notify_WhenTheQueueOverflows_EndsWithANoticeThatMessagesWereDropped()
    {
        var messages = Enumerable.Range(0, 1_000).Select(CreateMessage).ToList();
        var page = CreateConnection(s_missedMessage);
        page.Enqueue(messages[0]);
        Assert.Same(messages[0], await WaitForSentMessageAsync());
        messages.Skip(1).ToList().ForEach(page.Enqueue);

        _sendGate.SetResult();

        var sent = new List<SerializedHubMessage>();
        while (sent is not [.., var last] || last != s_missedMessage)
        {
            sent.Add(await WaitForSentMessageAsync());
        }

        Assert.InRange(sent.Count, 2, 200);
        Assert.Equal(messages.Skip(1).Take(sent.Count - 1), sent.SkipLast(1));
        page.Enqueue(messages[0]);
        Assert.Same(messages[0], await WaitForSentMessageAsync());
    }

    [Fact]
    public async Task Notify_ManyStatesToASlowPage_DropsSomeAndSendsTheNewestLast()
    {
        var states = Enumerable.Range(0, 1_000).Select(CreateMessage).ToList();
        var page = CreateConnection(missed: null);
        states.ForEach(page.Enqueue);

        _sendGate.SetResult();

        var received = new List<int>();
        while (!received.Contains(states.Count - 1))
        {
            received.Add(states.IndexOf(await WaitForSentMessageAsync()));
        }

        Assert.Equal(received.Order(), received);
        Assert.InRange(received.Count, 1, states.Count - 1);
    }

    private static SerializedHubMessage CreateMessage(int number) =>
        HubMessages.CreateInvocation("Told", json => json.WriteNumberValue(number));

    private async Task<SerializedHubMessage> WaitForSentMessageAsync() =>
        await _sent.Reader.ReadAsync(Cancel).AsTask().WaitAsync(Poll.Timeout, TimeProvider.System, Cancel);

    private PushConnection CreateConnection(SerializedHubMessage? missed)
    {
        var page = new PushConnection(
            "page",
            async (message, _) =>
            {
                await _sent.Writer.WriteAsync(message, Cancel);
                await _sendGate.Task;
            },
            missed
        );
        _ = page.SendQueuedMessagesAsync(Cancel);
        return page;
    }
}
