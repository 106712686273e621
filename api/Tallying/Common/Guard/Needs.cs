namespace Actors.Api.Tallying.Common;

/// <summary>
/// What a staff action requires: one scope, and the state of the campaign. They are checked in the order of this list.
/// </summary>
[Flags]
public enum Needs
{
    None = 0,
    Read = 1 << 0,
    Write = 1 << 1,
    Admin = 1 << 2,
    Desk = 1 << 3,

    /// <summary>The desk's scope is accepted in place of the other one.</summary>
    OrDesk = 1 << 4,

    /// <summary>The scope must not be limited to certain campaigns.</summary>
    AllCampaigns = 1 << 5,

    /// <summary>The campaign is stored, even if it is being deleted. Otherwise the status is 404.</summary>
    Stored = 1 << 6,

    /// <summary>The campaign is stored and is not being deleted. Otherwise the status is 404.</summary>
    Exists = 1 << 7,

    /// <summary>
    /// The campaign is neither anonymised nor being erased. Otherwise the status is 409. An unknown campaign passes, so
    /// that the action can report its own unknown ticket or reader.
    /// </summary>
    Open = 1 << 8,

    /// <summary>Like <see cref="Open"/>, and the campaign is not archived.</summary>
    Editable = 1 << 9,

    /// <summary>The action is also allowed in an archived or closed campaign, as an export or an erasure is.</summary>
    AnyState = 1 << 10,

    /// <summary>
    /// The action reports other errors first, such as invalid input. It then checks the state with
    /// <see cref="CampaignAccess.RequireAsync"/>, before its first write.
    /// </summary>
    LateCheck = 1 << 11,
}
