using Actors.Api.Auth;

namespace Actors.Platform.Tests.Auth;

public sealed class TokenServiceTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly TokenStore _store = TestStorage.CreateStore<TokenStore>();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Create_StoresOnlyTheHashOfTheSecret()
    {
        var (token, secret) = await CreateService().CreateAsync("gate", [TallyScopes.Read], new("test"), Cancellation);

        Assert.Equal(32, token.Hash.Length);
        Assert.True(secret.Length >= 46);
        Assert.Equal(token.Id, (await CreateService().FindCallerAsync(secret, Cancellation))!.Id);
    }

    [Fact]
    public async Task Find_RevokedByAnotherProcess_ReturnsNullAfterTheCacheExpires()
    {
        var service = CreateService();
        var (token, secret) = await service.CreateAsync("gate", [TallyScopes.Read], new("test"), Cancellation);
        Assert.NotNull(await service.FindCallerAsync(secret, Cancellation));
        await _store.RevokeAsync(token.Id, _time.GetUtcNow(), Cancellation);

        Assert.NotNull(await service.FindCallerAsync(secret, Cancellation));
        _time.Advance(TokenService.CacheDuration);
        Assert.Null(await service.FindCallerAsync(secret, Cancellation));
    }

    [Fact]
    public async Task Find_CachedTokenThatExpires_ReturnsNullBeforeTheCacheExpires()
    {
        var service = CreateService();
        var lifetime = TokenService.CacheDuration / 2;
        var (_, secret) = await service.CreateAsync(
            "gate",
            [],
            new("test", _time.GetUtcNow() + lifetime),
            Cancellation
        );
        Assert.NotNull(await service.FindCallerAsync(secret, Cancellation));

        _time.Advance(lifetime);

        Assert.Null(await service.FindCallerAsync(secret, Cancellation));
    }

    [Theory]
    [InlineData("")]
    [InlineData("act_unknown")]
    public async Task Find_UnknownSecret_ReturnsNull(string secret) =>
        Assert.Null(await CreateService().FindCallerAsync(secret, Cancellation));

    [Fact]
    public async Task Find_OverlongSecret_ReturnsNull() =>
        Assert.Null(await CreateService().FindCallerAsync(new string('a', 100_000), Cancellation));

    [Fact]
    public async Task CreateFirstAdmin_Twice_CreatesOnlyOne()
    {
        var service = CreateService();

        Assert.True(await service.CreateFirstAdminAsync(TokenSecret.Create(), Cancellation));
        Assert.False(await service.CreateFirstAdminAsync(TokenSecret.Create(), Cancellation));
    }

    [Fact]
    public async Task EnsureAdmin_WithANewValue_RevokesOnlyTheFormerValueForGood()
    {
        var service = CreateService();
        var (_, other) = await service.CreateAsync("admin", [Scopes.Admin], new("test"), Cancellation);
        await service.EnsureAdminAsync("former", Cancellation);

        Assert.True(await service.EnsureAdminAsync("current", Cancellation));
        Assert.True(await service.EnsureAdminAsync("current", Cancellation));
        Assert.False(await service.EnsureAdminAsync("former", Cancellation));

        Assert.Null(await service.FindCallerAsync("former", Cancellation));
        Assert.NotNull(await service.FindCallerAsync("current", Cancellation));
        Assert.NotNull(await service.FindCallerAsync(other, Cancellation));
    }

    private TokenService CreateService() =>
        new(
            _store,
            accounts: null!,
            uses: null!,
            expiry: null!,
            actions: null!,
            access: null!,
            limits: null!,
            notices: null!,
            _time
        );
}
