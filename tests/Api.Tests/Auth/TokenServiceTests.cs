using Actors.Api.Auth;

namespace Actors.Api.Tests.Auth;

public sealed class TokenServiceTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly MachineKey _machine = new();
    private readonly TokenStore _store = TestStorage.Open<TokenStore>();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Create_Token_StoresItsHashOnly()
    {
        var (token, secret) = await CreateService().CreateAsync("gate", [Scopes.TallyRead], new("test"), Cancel);

        Assert.Equal(32, token.Hash.Length);
        Assert.True(secret.Length >= 46);
        Assert.Equal(token.Id, (await CreateService().FindAsync(secret, Cancel))!.Id);
    }

    [Fact]
    public async Task Find_RevokedByAnotherProcess_ReturnsNullAfterTheCacheExpires()
    {
        var service = CreateService();
        var (token, secret) = await service.CreateAsync("gate", [Scopes.TallyRead], new("test"), Cancel);
        Assert.NotNull(await service.FindAsync(secret, Cancel));
        await _store.RevokeAsync(token.Id, _time.GetUtcNow(), Cancel);

        Assert.NotNull(await service.FindAsync(secret, Cancel));
        _time.Advance(TokenService.CacheDuration);
        Assert.Null(await service.FindAsync(secret, Cancel));
    }

    [Fact]
    public async Task Find_CachedTokenThatExpires_ReturnsNullBeforeTheCacheExpires()
    {
        var service = CreateService();
        var lifetime = TokenService.CacheDuration / 2;
        var (_, secret) = await service.CreateAsync("gate", [], new("test", _time.GetUtcNow() + lifetime), Cancel);
        Assert.NotNull(await service.FindAsync(secret, Cancel));

        _time.Advance(lifetime);

        Assert.Null(await service.FindAsync(secret, Cancel));
    }

    [Fact]
    public async Task Find_MachineKey_ReturnsAdminWithoutAStoredToken() =>
        Assert.Equal([Scopes.Admin], (await CreateService().FindAsync(_machine.Secret, Cancel))!.Scopes);

    [Theory]
    [InlineData("")]
    [InlineData("act_unknown")]
    public async Task Find_UnknownSecret_ReturnsNull(string secret) =>
        Assert.Null(await CreateService().FindAsync(secret, Cancel));

    [Fact]
    public async Task Find_OverlongSecret_ReturnsNull() =>
        Assert.Null(await CreateService().FindAsync(new string('a', 100_000), Cancel));

    [Fact]
    public async Task CreateFirstAdmin_Twice_CreatesOnlyOne()
    {
        var service = CreateService();

        Assert.True(await service.CreateFirstAdminAsync(TokenSecret.Create(), Cancel));
        Assert.False(await service.CreateFirstAdminAsync(TokenSecret.Create(), Cancel));
    }

    private TokenService CreateService() => new(_store, uses: null!, _machine, audit: null!, _time);
}
