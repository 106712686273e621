namespace Actors.Api.Tallying.Sources;

/// <summary>The ways to take tickets back for good.</summary>
public enum Withdrawal
{
    /// <summary>The attendee stays in the list, and an import does not give them another ticket.</summary>
    Revoke,

    /// <summary>The attendee leaves the list, and can be imported again.</summary>
    Delete,
}
