using System.Security.Cryptography;

namespace Actors.Platform.Tests.Stores;

public abstract class TokenStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private TokenStore Store => Storage.GetService<TokenStore>();

    private DateTimeOffset Now => Storage.Clock.GetUtcNow();

    [Fact]
    public async Task Insert_OfAToken_IsFoundByItsHash()
    {
        var token = CreateToken("a", "tally.read", "tally.write");
        Assert.True(await Store.InsertAsync(token, Cancellation));
        Storage.Restart();

        var found = await Store.FindByHashAsync(token.Hash.AsMemory(), Cancellation);

        Assert.Equal(token.Scopes.AsEnumerable(), found!.Scopes);
        Assert.Equal(token.Hash.AsEnumerable(), found.Hash);
        Assert.Equal(token with { Scopes = [], Hash = [] }, found with { Scopes = [], Hash = [] });
        Assert.Null(await Store.FindByHashAsync(new byte[32], Cancellation));
    }

    [Fact]
    public async Task InsertSigningKey_OfASite_IsListedUntilItIsRevoked()
    {
        const string Orig = "forms.example.org";
        await Store.InsertSigningKeyAsync(new SigningKey(CreateToken("a") with { Orig = Orig }, "key"), Cancellation);
        await Store.InsertAsync(CreateToken("b"), Cancellation);
        Storage.Restart();

        var key = Assert.Single(await Store.ListSigningKeysAsync(Orig, Cancellation));

        Assert.Equal(("a", "key"), (key.Token.Id, key.Secret));
        Assert.Equal(Orig, await Store.FindOrigAsync("a", Cancellation));
        Assert.Null(await Store.FindOrigAsync("b", Cancellation));
        await Store.RevokeAsync("a", Now, Cancellation);
        Assert.Empty(await Store.ListSigningKeysAsync(Orig, Cancellation));
    }

    [Fact]
    public async Task TryUseNonce_ConcurrentlyOrAfterARestart_SucceedsOnceUntilItExpires()
    {
        var results = await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => UseAsync("a", Now.AddHours(1))));
        Assert.Single(results, isFirst => isFirst);
        Assert.True(await UseAsync("b", Now.AddSeconds(-1)));
        Storage.Restart();

        await Store.DeleteExpiredNoncesAsync(Cancellation);

        Assert.False(await UseAsync("a", Now.AddHours(1)));
        Assert.True(await UseAsync("b", Now.AddHours(1)));

        async Task<bool> UseAsync(string nonce, DateTimeOffset expiresAt) =>
            await Store.TryUseNonceAsync("forms.example.org", nonce, expiresAt, Cancellation);
    }

    [Fact]
    public async Task Insert_DuplicateIdOrHash_IsRejected()
    {
        await Store.InsertAsync(CreateToken("a"), Cancellation);

        Assert.False(await Store.InsertAsync(CreateToken("a") with { Hash = CreateToken("b").Hash }, Cancellation));
        Assert.False(await Store.InsertAsync(CreateToken("a") with { Id = "b" }, Cancellation));
        Assert.Single(await Store.ListAsync(Cancellation));
    }

    [Fact]
    public async Task Revoke_OfAToken_KeepsItListed()
    {
        await Store.InsertAsync(CreateToken("a", "admin"), Cancellation);
        Assert.Equal(1, await Store.CountActiveAsync("admin", Cancellation));

        Assert.True(await Store.RevokeAsync("a", Now.AddMinutes(1), Cancellation));

        Assert.False(await Store.RevokeAsync("a", Now.AddMinutes(2), Cancellation));
        Assert.False(await Store.RevokeAsync("b", Now, Cancellation));
        Assert.Equal(Now.AddMinutes(1), Assert.Single(await Store.ListAsync(Cancellation)).RevokedAt);
        Assert.Equal(0, await Store.CountActiveAsync("admin", Cancellation));
    }

    [Fact]
    public async Task FindInactive_ReturnsOnlyRevokedTokensAmongTheGivenIds()
    {
        foreach (var id in (string[])["a", "b", "c"])
        {
            await Store.InsertAsync(CreateToken(id), Cancellation);
        }

        await Store.RevokeAsync("a", Now, Cancellation);
        await Store.RevokeAsync("b", Now, Cancellation);

        Assert.Equal(["b"], await Store.FindInactiveIdsAsync(["b", "c", "d"], Cancellation));
        Assert.Empty(await Store.FindInactiveIdsAsync([], Cancellation));
    }

    [Fact]
    public async Task CountActive_MatchesTheScopeExactly()
    {
        await Store.InsertAsync(CreateToken("a", "tally.admin", "admins"), Cancellation);

        Assert.Equal(0, await Store.CountActiveAsync("admin", Cancellation));
        Assert.Equal(1, await Store.CountActiveAsync("tally.admin", Cancellation));
    }

    [Fact]
    public async Task InsertFirstAdminToken_Concurrently_OnlyOneSucceeds()
    {
        var inserted = await Task.WhenAll(
            Enumerable
                .Range(0, 10)
                .Select(i =>
                    Store.InsertIfNoneHasScopeAsync(CreateToken($"{i}", "admin"), "admin", Cancellation).AsTask()
                )
        );

        Assert.Single(inserted, won => won);
        Assert.Single(await Store.ListAsync(Cancellation));
    }

    [Fact]
    public async Task List_OrdersByCreationTime()
    {
        await Store.InsertAsync(CreateToken("late") with { CreatedAt = Now.AddMinutes(1) }, Cancellation);
        await Store.InsertAsync(CreateToken("early"), Cancellation);

        Assert.Equal(["early", "late"], (await Store.ListAsync(Cancellation)).Select(token => token.Id));
    }

    [Fact]
    public async Task RecordUse_OutOfOrder_KeepsTheLatest()
    {
        await Store.InsertAsync(CreateToken("a"), Cancellation);
        await Store.RecordUseAsync("a", Now, "GET /late", Cancellation);
        await Store.RecordUseAsync("a", Now.AddSeconds(-1), "GET /early", Cancellation);

        Assert.Equal(
            [(Now, "GET /late")],
            (await Store.ListAsync(Cancellation)).Select(token => (token.UsedAt!.Value, token.UsedFor!))
        );
    }

    [Fact]
    public async Task Session_EndsWhenItsTokenIsRevokedOrItExpires()
    {
        var sessions = Storage.GetService<SessionStore>();
        await Store.InsertAsync(CreateToken("a"), Cancellation);
        await sessions.InsertAsync(
            new("1", "a", "Ada", ["admin"], Now.AddHours(1), Now.AddHours(1)),
            [1],
            login: null,
            Cancellation
        );
        await sessions.InsertAsync(
            new("2", "oidc:b", "100% Bob", ["admin"], Now.AddHours(1), Now.AddHours(1)),
            [2],
            login: null,
            Cancellation
        );
        Assert.Equal(2, (await sessions.ListAsync(new(Limit: 1), Cancellation)).Total);
        Assert.Equal("2", Assert.Single((await sessions.ListAsync(new("%\0"), Cancellation)).Items).Id);

        await Store.RevokeAsync("a", Now, Cancellation);
        Assert.Equal("2", Assert.Single(await sessions.FindValidAsync(["1", "2"], Cancellation)).Id);
        Assert.False(await sessions.IsIdleAsync([2], Cancellation));
        Storage.Clock.Advance(TimeSpan.FromHours(1));
        Assert.Null(await sessions.FindAsync([2], Cancellation));
        Assert.True(await sessions.IsIdleAsync([2], Cancellation));
        Assert.False(await sessions.IsIdleAsync([1], Cancellation));
    }

    [Fact]
    public async Task Token_AfterItsExpiry_IsInactiveAndNoLongerCountsAsAdmin()
    {
        var expiresAt = Now.AddHours(1);
        await Store.InsertAsync(
            CreateToken("a", "admin") with
            {
                ExpiresAt = expiresAt,
                CreatedBy = "Ada",
            },
            Cancellation
        );
        Assert.Equal("Ada", Assert.Single(await Store.ListAsync(Cancellation)).CreatedBy);
        Assert.Equal(expiresAt, await Store.FindExpiryAsync("a", Cancellation));
        Assert.Empty(await Store.FindInactiveIdsAsync(["a"], Cancellation));

        Storage.Clock.Advance(TimeSpan.FromHours(1));

        Assert.Equal("a", Assert.Single(await Store.FindInactiveIdsAsync(["a"], Cancellation)));
        Assert.True(await Store.InsertIfNoneHasScopeAsync(CreateToken("b", "admin"), "admin", Cancellation));
    }

    [Fact]
    public async Task OidcLogin_CannotBeReplayed_AndLogoutFindsItsSessionBySidOrSubject()
    {
        var sessions = Storage.GetService<SessionStore>();
        Assert.True(await sessions.TryUseLoginAsync("oidc:a", 100, Cancellation));
        Assert.False(await sessions.TryUseLoginAsync("oidc:a", 100, Cancellation));
        foreach (var number in (byte[])[1, 2, 3])
        {
            var session = new StaffSession($"{number}", "oidc:a", "Ada", ["admin"], Now.AddHours(1), Now.AddHours(1));
            await sessions.InsertAsync(session, [number], new("token", $"sid-{number}", number * 100), Cancellation);
            await sessions.ExtendIdleTimeoutAsync(session.Id, Now.AddMinutes(30), Cancellation);
        }

        Assert.Equal("2", Assert.Single(await sessions.DeleteByProviderLogoutAsync("", "sid-2", 250, Cancellation)).Id);
        Assert.Equal(
            "1",
            Assert.Single(await sessions.DeleteByProviderLogoutAsync("oidc:a", "", 250, Cancellation)).Id
        );
        Assert.Equal("token", await sessions.DeleteAndGetIdTokenAsync("3", Cancellation));
    }

    private ApiToken CreateToken(string id, params ImmutableArray<string> scopes) =>
        new(id, $"name of {id}", scopes, [.. SHA256.HashData(Encoding.UTF8.GetBytes(id))], Now, RevokedAt: null);
}
