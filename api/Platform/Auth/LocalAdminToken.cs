namespace Actors.Api.Auth;

/// <summary>
/// An admin token that is valid until this process exits. It lets the <c>demo</c> command call the running API process.
/// It is not stored in the database, but in a file in the data folder that only the owner can read.
/// </summary>
public sealed class LocalAdminToken
{
    private readonly ImmutableArray<byte> _hash;

    public LocalAdminToken() => _hash = TokenSecret.Hash(Secret);

    public string Secret { get; } = TokenSecret.Create();

    public Caller Caller { get; } = new("machine", "this machine", [Scopes.Admin]);

    public bool MatchesHash(ImmutableArray<byte> hash) => TokenSecret.HashesEqual(hash, _hash);
}
