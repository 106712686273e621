using System.Security.Cryptography;

namespace Actors.Silo.Tests.Storage;

public abstract class TokenStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private TokenStore Store => Storage.Service<TokenStore>();

    private DateTimeOffset Now => Storage.Clock.GetUtcNow();

    [Fact]
    public async Task Insert_OfAToken_IsFoundByItsHash()
    {
        var token = CreateToken("a", "tally.read", "tally.write");
        Assert.True(await Store.InsertAsync(token, Cancel));
        Storage.Restart();

        var found = await Store.FindByHashAsync(token.Hash.AsMemory(), Cancel);

        Assert.Equal(token.Scopes.AsEnumerable(), found!.Scopes);
        Assert.Equal(token.Hash.AsEnumerable(), found.Hash);
        Assert.Equal(token with { Scopes = [], Hash = [] }, found with { Scopes = [], Hash = [] });
        Assert.Null(await Store.FindByHashAsync(new byte[32], Cancel));
    }

    [Fact]
    public async Task Insert_OfAKnownIdOrHash_IsRefused()
    {
        await Store.InsertAsync(CreateToken("a"), Cancel);

        Assert.False(await Store.InsertAsync(CreateToken("a") with { Hash = CreateToken("b").Hash }, Cancel));
        Assert.False(await Store.InsertAsync(CreateToken("a") with { Id = "b" }, Cancel));
        Assert.Single(await Store.ListAsync(Cancel));
    }

    [Fact]
    public async Task Revoke_OfAToken_KeepsItListed()
    {
        await Store.InsertAsync(CreateToken("a", "admin"), Cancel);
        Assert.Equal(1, await Store.CountActiveAsync("admin", Cancel));

        Assert.True(await Store.RevokeAsync("a", Now.AddMinutes(1), Cancel));

        Assert.False(await Store.RevokeAsync("a", Now.AddMinutes(2), Cancel));
        Assert.False(await Store.RevokeAsync("b", Now, Cancel));
        Assert.Equal(Now.AddMinutes(1), Assert.Single(await Store.ListAsync(Cancel)).RevokedAt);
        Assert.Equal(0, await Store.CountActiveAsync("admin", Cancel));
    }

    [Fact]
    public async Task FindEnded_ReturnsOnlyTheRequestedTokens()
    {
        foreach (var id in (string[])["a", "b", "c"])
        {
            await Store.InsertAsync(CreateToken(id), Cancel);
        }

        await Store.RevokeAsync("a", Now, Cancel);
        await Store.RevokeAsync("b", Now, Cancel);

        Assert.Equal(["b"], await Store.FindInactiveAsync(["b", "c", "d"], Cancel));
        Assert.Empty(await Store.FindInactiveAsync([], Cancel));
    }

    [Fact]
    public async Task CountActive_MatchesTheScopeExactly()
    {
        await Store.InsertAsync(CreateToken("a", "tally.admin", "admins"), Cancel);

        Assert.Equal(0, await Store.CountActiveAsync("admin", Cancel));
        Assert.Equal(1, await Store.CountActiveAsync("tally.admin", Cancel));
    }

    [Fact]
    public async Task InsertFirst_Concurrently_OnlyOneSucceeds()
    {
        var inserted = await Task.WhenAll(
            Enumerable
                .Range(0, 10)
                .Select(i => Store.InsertIfNoneHasScopeAsync(CreateToken($"{i}", "admin"), "admin", Cancel).AsTask())
        );

        Assert.Single(inserted, won => won);
        Assert.Single(await Store.ListAsync(Cancel));
    }

    [Fact]
    public async Task List_OrdersByCreationTime()
    {
        await Store.InsertAsync(CreateToken("late") with { CreatedAt = Now.AddMinutes(1) }, Cancel);
        await Store.InsertAsync(CreateToken("early"), Cancel);

        Assert.Equal(["early", "late"], (await Store.ListAsync(Cancel)).Select(token => token.Id));
    }

    [Fact]
    public async Task RecordUse_OutOfOrder_KeepsTheLatest()
    {
        await Store.InsertAsync(CreateToken("a"), Cancel);
        await Store.RecordUseAsync("a", Now, "GET /late", Cancel);
        await Store.RecordUseAsync("a", Now.AddSeconds(-1), "GET /early", Cancel);

        Assert.Equal(
            [(Now, "GET /late")],
            (await Store.ListAsync(Cancel)).Select(token => (token.UsedAt!.Value, token.UsedFor!))
        );
    }

    [Fact]
    public async Task Session_EndsWhenItsTokenIsRevokedOrItExpires()
    {
        var sessions = Storage.Service<SessionStore>();
        await Store.InsertAsync(CreateToken("a"), Cancel);
        await sessions.InsertAsync(new("1", "a", "Ada", ["admin"], Now.AddHours(1)), [1], login: null, Cancel);
        await sessions.InsertAsync(
            new("2", "oidc:b", "100% Bob", ["admin"], Now.AddHours(1)),
            [2],
            login: null,
            Cancel
        );
        Assert.Equal(2, (await sessions.ListAsync(new(Limit: 1), Cancel)).Total);
        Assert.Equal("2", Assert.Single((await sessions.ListAsync(new("%\0"), Cancel)).Items).Id);

        await Store.RevokeAsync("a", Now, Cancel);
        Assert.Equal("2", Assert.Single(await sessions.FindValidAsync(["1", "2"], Cancel)));
        Storage.Clock.Advance(TimeSpan.FromHours(1));
        Assert.Null(await sessions.FindAsync([2], Cancel));
    }

    [Fact]
    public async Task Token_AfterItsExpiry_IsEndedAndNoLongerCountsAsAdmin()
    {
        var expiresAt = Now.AddHours(1);
        await Store.InsertAsync(CreateToken("a", "admin") with { ExpiresAt = expiresAt, CreatedBy = "Ada" }, Cancel);
        Assert.Equal("Ada", Assert.Single(await Store.ListAsync(Cancel)).CreatedBy);
        Assert.Equal(expiresAt, await Store.FindExpiryAsync("a", Cancel));
        Assert.Empty(await Store.FindInactiveAsync(["a"], Cancel));

        Storage.Clock.Advance(TimeSpan.FromHours(1));

        Assert.Equal("a", Assert.Single(await Store.FindInactiveAsync(["a"], Cancel)));
        Assert.True(await Store.InsertIfNoneHasScopeAsync(CreateToken("b", "admin"), "admin", Cancel));
    }

    [Fact]
    public async Task ProviderLogin_IsUsedOnce_AndItsSessionEndsBySidOrSubject()
    {
        var sessions = Storage.Service<SessionStore>();
        Assert.True(await sessions.TryUseLoginAsync("oidc:a", 100, Cancel));
        Assert.False(await sessions.TryUseLoginAsync("oidc:a", 100, Cancel));
        foreach (var number in (byte[])[1, 2, 3])
        {
            var session = new StaffSession($"{number}", "oidc:a", "Ada", ["admin"], Now.AddHours(1));
            await sessions.InsertAsync(session, [number], new("token", $"sid-{number}", number * 100), Cancel);
            await sessions.ExtendAsync(session.Id, Now.AddMinutes(30), Cancel);
        }

        Assert.Equal("2", Assert.Single(await sessions.DeleteByProviderLogoutAsync("", "sid-2", 250, Cancel)).Id);
        Assert.Equal("1", Assert.Single(await sessions.DeleteByProviderLogoutAsync("oidc:a", "", 250, Cancel)).Id);
        Assert.Equal("token", await sessions.DeleteAndGetIdTokenAsync("3", Cancel));
    }

    private ApiToken CreateToken(string id, params ImmutableArray<string> scopes) =>
        new(id, $"name of {id}", scopes, [.. SHA256.HashData(Encoding.UTF8.GetBytes(id))], Now, RevokedAt: null);
}
