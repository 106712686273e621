using System.Threading.Channels;

namespace Actors.Grains.Tests.Printing;

/// <summary>A terminal's connection that only looks: which codes it shows.</summary>
internal sealed class TerminalScreen : IPushObserver
{
    private readonly Channel<QrToken> _tokens = Channel.CreateUnbounded<QrToken>();

    /// <summary>The next code that comes.</summary>
    public Task<QrToken> NextAsync() =>
        _tokens
            .Reader.ReadAsync(TestContext.Current.CancellationToken)
            .AsTask()
            .WaitAsync(Poll.Timeout, TimeProvider.System);

    public Task OnPushAsync(Push push)
    {
        if (((push as TokenPush)?.Token ?? (push as ItemsPush)?.Token) is { } token)
        {
            _tokens.Writer.TryWrite(token);
        }

        return Task.CompletedTask;
    }
}
