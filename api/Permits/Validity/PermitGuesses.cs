namespace Actors.Api.Permits;

/// <summary>The secrets of the Permits module that callers could guess.</summary>
internal static class PermitGuesses
{
    /// <summary>Numbers of work permits and the birth dates of their holders.</summary>
    public static readonly GuessKind Permits = new("permits", PermitScopes.Read, PermitScopes.Write, PermitScopes.Admin)
    {
        Action = PermitAudit.FailPublicCheck,
    };
}
