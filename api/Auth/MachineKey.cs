namespace Actors.Api.Auth;

/// <summary>
/// A local admin credential that is valid until this process exits. It is written to the data folder, readable only by
/// the owner, so that the <c>demo</c> command can call the running API process without a stored token. It is unrelated
/// to the ASP.NET <c>machineKey</c> encryption setting.
/// </summary>
internal sealed class MachineKey
{
    private readonly ImmutableArray<byte> _hash;

    public MachineKey() => _hash = TokenSecret.Hash(Secret);

    public string Secret { get; } = TokenSecret.Create();

    public Caller Caller { get; } = new("machine", "this machine", [Scopes.Admin]);

    public bool MatchesHash(ImmutableArray<byte> hash) => TokenSecret.HashesEqual(hash, _hash);
}
