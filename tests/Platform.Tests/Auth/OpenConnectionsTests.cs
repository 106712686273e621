using Actors.Api.Auth;
using Actors.Api.Notifications;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Platform.Tests.Auth;

public sealed class OpenConnectionsTests
{
    private static readonly TimeSpan s_tokenLifetime = TimeSpan.FromHours(1);

    private readonly FakeTimeProvider _clock = new();

    [Fact]
    public async Task UserToken_WhenItExpiresOrItsKeyIsRevoked_ClosesOnlyItsOwnConnections()
    {
        var store = TestStorage.CreateStore<TokenStore>();
        var keys = new UserTokenKeys(TestStorage.CreateStore<SecretStore>(), _clock);
        await keys.RotateAsync(TimeSpan.Zero, TestContext.Current.CancellationToken);
        using var open = new ConnectionRevalidator(
            new TokenService(
                store,
                accounts: null!,
                uses: null!,
                expiry: null!,
                actions: null!,
                access: null!,
                limits: null!,
                notices: null!,
                _clock
            ),
            sessions: null!,
            [new UserCredentialValidator(keys, _clock)],
            organisation: null!,
            _clock,
            NullLogger<ConnectionRevalidator>.Instance
        );
        var expired = new TaskCompletionSource();
        var other = new TaskCompletionSource();
        var revoked = new TaskCompletionSource();
        var valid = new UserCredential("ada", _clock.GetUtcNow() + (2 * s_tokenLifetime), KeyGeneration: 1);
        var expiring = valid with { ExpiresAt = valid.ExpiresAt - s_tokenLifetime };
        open.Track("expired", expiring, () => expired.TrySetResult());
        open.Track("revoked", valid with { KeyGeneration = 0 }, () => revoked.TrySetResult());
        open.Track("other", valid, other.SetResult);
        await open.StartAsync(TestContext.Current.CancellationToken);

        _clock.Advance(s_tokenLifetime);
        await Eventually.TrueAsync(() =>
        {
            // Advance the clock on every poll. The revalidator creates its one-second timer in the background, and the
            // timer may not have existed yet when the clock was first advanced.
            _clock.Advance(TimeSpan.FromSeconds(1));
            return expired.Task.IsCompleted && revoked.Task.IsCompleted;
        });

        Assert.False(other.Task.IsCompleted);
        await open.StopAsync(TestContext.Current.CancellationToken);
    }
}
