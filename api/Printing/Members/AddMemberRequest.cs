namespace Actors.Api.Printing;

/// <summary>A member's details. A union number, a student number or both are required.</summary>
public sealed record AddMemberRequest(
    [property: Required, StringLength(MemberEndpoints.MaxTextLength)] string Surname,
    [property: StringLength(MemberEndpoints.MaxTextLength)] string? UnionNumber = null,
    [property: StringLength(MemberEndpoints.MaxTextLength)] string? StudentNumber = null
)
{
    /// <summary>The group's ID, or null for none. A request that omits it keeps the stored value.</summary>
    public long? GroupId
    {
        get;
        set
        {
            field = value;
            HasGroupId = true;
        }
    }

    /// <summary>
    /// The last day on which the member may print, in Public:TimeZone, or null for none. A request that omits it keeps
    /// the stored value.
    /// </summary>
    public DateOnly? LastDay
    {
        get;
        set
        {
            field = value;
            HasLastDay = true;
        }
    }

    internal bool HasGroupId { get; private set; }

    internal bool HasLastDay { get; private set; }
}
