using System.Collections.Frozen;
using System.Security.Claims;

namespace Actors.Api.Printing;

/// <summary>Determines which API tokens belong to terminals, and looks up terminal names.</summary>
/// <remarks>Names are cached, because loading them requires listing all API tokens.</remarks>
internal sealed class TerminalNames(TokenService tokens, TimeProvider time)
{
    private static readonly TimeSpan s_cacheLifetime = TimeSpan.FromSeconds(30);

    private volatile Tuple<FrozenDictionary<string, string>, DateTimeOffset>? _cache;

    /// <summary>
    /// Returns whether an API token with these scopes belongs to a terminal. An admin token never does.
    /// </summary>
    public static bool IsTerminal(ImmutableArray<string> scopes) =>
        scopes.Contains(PrintScopes.QrTaskGet) && !scopes.Contains(Scopes.Admin);

    /// <summary>Returns the id of the calling terminal, or null if the caller is not a terminal.</summary>
    public static string? GetTerminalId(ClaimsPrincipal user) =>
        Caller.HasScope(user, PrintScopes.QrTaskGet) && !Caller.HasScope(user, Scopes.Admin)
            ? Caller.GetId(user)
            : null;

    /// <summary>Returns the name of a terminal, or null if the terminal no longer exists.</summary>
    public async ValueTask<string?> FindAsync(string terminal, CancellationToken cancellationToken)
    {
        if (_cache is var (names, until) && until > time.GetUtcNow() && names.TryGetValue(terminal, out var name))
        {
            return name;
        }

        var currentNames = await LoadAllAsync(cancellationToken);
        return currentNames.GetValueOrDefault(terminal);
    }

    /// <summary>Loads the current names by terminal id, and refreshes the cache.</summary>
    public async ValueTask<FrozenDictionary<string, string>> LoadAllAsync(CancellationToken cancellationToken)
    {
        var names = (await tokens.ListAsync(cancellationToken))
            .Where(token => IsTerminal(token.Scopes))
            .ToFrozenDictionary(token => token.Id, token => token.Name, StringComparer.Ordinal);
        _cache = Tuple.Create(names, time.GetUtcNow() + s_cacheLifetime);
        return names;
    }
}
