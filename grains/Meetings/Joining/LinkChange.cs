namespace Actors.Meetings;

/// <summary>A change to a meeting's personal links, which one write stores together with its pending emails.</summary>
/// <param name="Added">The new link, or null.</param>
/// <param name="Revoked">The revoked copies of the links that end.</param>
/// <param name="RoleToUpdate">The role whose other holders get an updated invitation, or null.</param>
internal sealed record LinkChange(StoredLink? Added, ImmutableArray<StoredLink> Revoked, MeetingRole? RoleToUpdate)
{
    /// <summary>Returns the oldest revoked link if the new link needs its room, and otherwise null.</summary>
    /// <remarks>Revoked links are kept so that their holders see "revoked" instead of "unknown link".</remarks>
    public StoredLink? FindLinkToDrop(MeetingState state, int maxLinks) =>
        Added is not null && state.Links.Count >= maxLinks ? state.Links.Find(link => link.Revoked is not null) : null;

    public MeetingState ApplyTo(MeetingState state, StoredLink? dropped, TimeZoneInfo zone, DateTimeOffset now)
    {
        var links = state
            .Links.Where(link => link.Number != dropped?.Number)
            .Select(link => Update(state.GetMeeting(), link, zone, now));
        return Added is null
            ? state with
            {
                Links = [.. links],
            }
            : state with
            {
                Links = [.. links, Added],
                LastLink = Added.Number,
            };
    }

    private StoredLink Update(StoredMeeting meeting, StoredLink link, TimeZoneInfo zone, DateTimeOffset now)
    {
        if (Revoked.FirstOrDefault(other => other.Number == link.Number) is { } revoked)
        {
            return revoked;
        }

        if (link.Content.Role != RoleToUpdate || link.Revoked is not null || link.HasExpired(now))
        {
            return link;
        }

        var isOver = meeting.Closed is not null || meeting.GetEndTime(zone, link) <= now;
        return isOver ? link : link.AnnounceChange(now);
    }
}
