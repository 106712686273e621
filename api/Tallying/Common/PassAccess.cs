namespace Actors.Api.Tallying.Common;

/// <summary>Decides who may issue, top up and renew tickets.</summary>
internal static class PassAccess
{
    /// <summary>Returns the scope with which the caller works at the desk. Either scope is enough.</summary>
    public static string GetDeskScope(this Caller caller, string slug) =>
        caller.HasScope(TallyScopes.Desk, slug) ? TallyScopes.Desk : TallyScopes.Write;

    /// <summary>The desk role is limited to passes, so that a volunteer at a concert cannot issue tickets.</summary>
    public static string GetIssuingScope(this Caller caller, string slug, TicketType? type) =>
        type is { IsPass: true } ? caller.GetDeskScope(slug) : TallyScopes.Write;
}
