using System.Threading.Channels;
using Actors.Api.Hubs;
using Actors.Api.Pushes;
using Microsoft.AspNetCore.SignalR;

namespace Actors.Platform.Tests.Pushes;

/// <summary>Tests that the queue of messages for a connected page is bounded.</summary>
public sealed class PushConnectionTests
{
    private static readonly SerializedHubMessage s_messagesDroppedNotice = CreateMessage(-1);

    private readonly Channel<SerializedHubMessage> _sentMessages = Channel.CreateUnbounded<SerializedHubMessage>();
    private readonly TaskCompletionSource _sendGate = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Enqueue_WhenTheQueueOverflows_SendsANoticeThatMessagesWereDropped()
    {
        var messages = Enumerable.Range(0, 1_000).Select(CreateMessage).ToList();
        var page = CreateConnection(s_messagesDroppedNotice);
        page.Enqueue(messages[0]);
        Assert.Same(messages[0], await WaitForSentMessageAsync());
        messages.Skip(1).ToList().ForEach(page.Enqueue);

        _sendGate.SetResult();

        var sent = new List<SerializedHubMessage>();
        while (sent is not [.., var last] || last != s_messagesDroppedNotice)
        {
            sent.Add(await WaitForSentMessageAsync());
        }

        Assert.InRange(sent.Count, 2, 200);
        Assert.Equal(messages.Skip(1).Take(sent.Count - 1), sent.SkipLast(1));
        page.Enqueue(messages[0]);
        Assert.Same(messages[0], await WaitForSentMessageAsync());
    }

    [Fact]
    public async Task Enqueue_ManyStateUpdatesForASlowPage_DropsSomeButAlwaysSendsTheNewest()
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
        await _sentMessages
            .Reader.ReadAsync(Cancellation)
            .AsTask()
            .WaitAsync(Poll.Timeout, TimeProvider.System, Cancellation);

    private PushConnection CreateConnection(SerializedHubMessage? missed)
    {
        var page = new PushConnection(
            async (message, _) =>
            {
                await _sentMessages.Writer.WriteAsync(message, Cancellation);
                await _sendGate.Task;
            },
            missed
        );
        _ = page.SendQueuedMessagesAsync(Cancellation);
        return page;
    }
}
