using Actors.Api.Notifications;

namespace Actors.Notifications.Tests.Api;

/// <summary>Tests the rotation of the key of user and device tokens, as another API process sees it.</summary>
public sealed class UserTokenKeysTests
{
    private readonly FakeTimeProvider _clock = new();
    private readonly SecretStore _store = TestStorage.CreateStore<SecretStore>();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Rotate_WithAGracePeriod_KeepsOldTokensUntilItEndsAndNeverRevivesThem()
    {
        var keys = new UserTokenKeys(_store, _clock);
        var other = new UserTokens(new UserTokenKeys(_store, _clock), _clock);
        var old = await other.CreateDeviceTokenAsync("ada", "phone", Cancellation);

        await keys.RotateAsync(TimeSpan.FromDays(1), Cancellation);
        var renewed = await new UserTokens(keys, _clock).CreateDeviceTokenAsync("ada", "phone", Cancellation);

        Assert.True(await IsAcceptedAsync(other, renewed));
        Assert.True(await IsAcceptedAsync(other, old));
        _clock.Advance(TimeSpan.FromDays(1));
        await keys.RotateAsync(TimeSpan.FromDays(30), Cancellation);
        _clock.Advance(UserTokenKeys.CacheLifetime);
        Assert.False(await IsAcceptedAsync(other, old));
        Assert.True(await IsAcceptedAsync(other, renewed));
    }

    [Fact]
    public async Task Rotate_WithoutAGracePeriod_EndsEarlierGracePeriodsToo()
    {
        var keys = new UserTokenKeys(_store, _clock);
        var other = new UserTokens(new UserTokenKeys(_store, _clock), _clock);
        var old = await other.CreateDeviceTokenAsync("ada", "phone", Cancellation);
        await keys.RotateAsync(TimeSpan.FromDays(30), Cancellation);

        await keys.RotateAsync(TimeSpan.Zero, Cancellation);
        _clock.Advance(UserTokenKeys.CacheLifetime);

        Assert.False(await IsAcceptedAsync(other, old));
    }

    private static async Task<bool> IsAcceptedAsync(UserTokens tokens, string token) =>
        await tokens.ValidateAsync(token, Cancellation) is { Caller: not null, IsExpired: false };
}
