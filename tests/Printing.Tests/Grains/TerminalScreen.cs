using System.Threading.Channels;

namespace Actors.Printing.Tests.Grains;

/// <summary>A passive terminal connection that records the QR codes pushed to it.</summary>
internal sealed class TerminalScreen : ITerminalObserver
{
    private readonly Channel<QrToken> _tokens = Channel.CreateUnbounded<QrToken>();

    /// <summary>Waits for the next QR code.</summary>
    public Task<QrToken> WaitForQrTokenAsync() =>
        _tokens
            .Reader.ReadAsync(TestContext.Current.CancellationToken)
            .AsTask()
            .WaitAsync(Poll.Timeout, TimeProvider.System);

    public Task OnPushAsync(Push push)
    {
        var token = (push as QrTokenPush)?.Token ?? (push as PendingItemsPush)?.Token;
        if (token is not null)
        {
            _tokens.Writer.TryWrite(token);
        }

        return Task.CompletedTask;
    }
}
