namespace Actors.Api.Tallying.Common;

/// <summary>Translates <see cref="Needs"/> into scopes.</summary>
internal static class NeedsExtensions
{
    private const Needs AnyScope = Needs.Read | Needs.Write | Needs.Admin | Needs.Desk;

    /// <summary>Returns whether the guard would accept the caller's scopes, so that a page can hide a button.</summary>
    public static bool HasScope(this Caller caller, Needs needs, string slug)
    {
        var (scoped, scope) = needs.Resolve(caller, slug);
        return scoped.HasScope(scope);
    }

    public static bool NamesScope(this Needs needs) => needs.HasAny(AnyScope);

    public static bool HasAny(this Needs needs, Needs flags) => (needs & flags) != Needs.None;

    public static string GetScope(this Needs needs) =>
        (needs & AnyScope) switch
        {
            Needs.Read => TallyScopes.Read,
            Needs.Write => TallyScopes.Write,
            Needs.Admin => TallyScopes.Admin,
            Needs.Desk => TallyScopes.Desk,
            _ => throw new ArgumentException("Name exactly one of Read, Write, Admin and Desk.", nameof(needs)),
        };

    /// <summary>Returns the arguments with which <see cref="StaffActions"/> checks access to this campaign.</summary>
    public static (Caller Caller, string Scope) Resolve(this Needs needs, Caller caller, string slug)
    {
        var isAtDesk = needs.HasFlag(Needs.OrDesk) && caller.HasScope(TallyScopes.Desk, slug);
        var scope = isAtDesk ? TallyScopes.Desk : needs.GetScope();
        return (needs.HasFlag(Needs.AllCampaigns) ? caller : caller.ForCampaign(scope, slug), scope);
    }
}
