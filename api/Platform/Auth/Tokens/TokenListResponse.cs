namespace Actors.Api.Auth;

/// <summary>The active tokens.</summary>
/// <param name="Tokens">The tokens, oldest first.</param>
public sealed record TokenListResponse(IReadOnlyList<TokenInfo> Tokens);
