using System.Threading.Channels;
using Actors.Api.Hubs;
using Actors.Api.Pushes;
using Microsoft.AspNetCore.SignalR;

namespace Actors.Api.Tests.Pushes;

/// <summary>Tests that the queue of messages for a connected page is bounded.</summary>
public sealed class PushConnectionTests
{
    private static readonly SerializedHubMessage s_missed = Message(-1);

    private readonly Channel<SerializedHubMessage> _sent = Channel.CreateUnbounded<SerializedHubMessage>();
    private readonly TaskCompletionSource _slow = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Notify_WhenASlowPagesQueueOverflows_SendsTheMissedMessageLast()
    {
        var messages = Enumerable.Range(0, 1_000).Select(Message).ToList();
        var page = Open(s_missed);
        page.Notify(messages[0]);
        Assert.Same(messages[0], await NextAsync());
        messages.Skip(1).ToList().ForEach(page.Notify);

        _slow.SetResult();

        var sent = new List<SerializedHubMessage>();
        while (sent is not [.., var last] || last != s_missed)
        {
            sent.Add(await NextAsync());
        }

        Assert.InRange(sent.Count, 2, 200);
        Assert.Equal(messages.Skip(1).Take(sent.Count - 1), sent.SkipLast(1));
        page.Notify(messages[0]);
        Assert.Same(messages[0], await NextAsync());
    }

    [Fact]
    public async Task Notify_ManyStatesToASlowPage_DropsSomeAndSendsTheNewestLast()
    {
        var states = Enumerable.Range(0, 1_000).Select(Message).ToList();
        var page = Open(missed: null);
        states.ForEach(page.Notify);

        _slow.SetResult();

        var received = new List<int>();
        while (!received.Contains(states.Count - 1))
        {
            received.Add(states.IndexOf(await NextAsync()));
        }

        Assert.Equal(received.Order(), received);
        Assert.InRange(received.Count, 1, states.Count - 1);
    }

    private static SerializedHubMessage Message(int number) =>
        HubRecords.Call("Told", json => json.WriteNumberValue(number));

    private async Task<SerializedHubMessage> NextAsync() =>
        await _sent.Reader.ReadAsync(Cancel).AsTask().WaitAsync(Poll.Timeout, TimeProvider.System, Cancel);

    private PushConnection Open(SerializedHubMessage? missed)
    {
        var page = new PushConnection(
            "page",
            async (message, _) =>
            {
                await _sent.Writer.WriteAsync(message, Cancel);
                await _slow.Task;
            },
            missed
        );
        _ = page.PumpAsync(Cancel);
        return page;
    }
}
