using Actors.Api.Auth;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Api.Tests.Auth;

public sealed class OpenConnectionsTests
{
    private static readonly TimeSpan s_tokenLifetime = TimeSpan.FromHours(1);

    private readonly FakeTimeProvider _clock = new();

    [Fact]
    public async Task UserToken_WhenItExpires_ClosesOnlyItsOwnConnections()
    {
        var store = TestStorage.CreateStore<TokenStore>();
        using var open = new ConnectionRevalidator(
            new TokenService(store, uses: null!, new LocalAdminToken(), audit: null!, _clock),
            sessions: null!,
            grains: null!,
            _clock,
            NullLogger<ConnectionRevalidator>.Instance
        );
        var expired = new TaskCompletionSource();
        var other = new TaskCompletionSource();
        open.Track("expired", new UserCredential("ada", _clock.GetUtcNow() + s_tokenLifetime), expired.SetResult);
        open.Track("other", new UserCredential("ada", _clock.GetUtcNow() + (2 * s_tokenLifetime)), other.SetResult);
        await open.StartAsync(TestContext.Current.CancellationToken);

        _clock.Advance(s_tokenLifetime);
        await Eventually.TrueAsync(() =>
        {
            // Advance the clock on every poll. The revalidator creates its one-second timer in the background, and the
            // timer may not have existed yet when the clock was first advanced.
            _clock.Advance(TimeSpan.FromSeconds(1));
            return expired.Task.IsCompleted;
        });

        Assert.False(other.Task.IsCompleted);
        await open.StopAsync(TestContext.Current.CancellationToken);
    }
}
