using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

/// <summary>Why a personal link has ended.</summary>
internal enum Ending
{
    None,
    Revoked,
    Erased,

    /// <summary>It was created after the backup that has been restored.</summary>
    Lost,
}

/// <summary>A personal link that a person was given, and what the person was told about it.</summary>
internal sealed class HeldLink(Topic topic, Person person, string id)
{
    public Topic Topic => topic;

    public Person Person => person;

    public string Id => id;

    /// <summary>Every URL that the link has had. The last is the current one.</summary>
    public List<string> Urls { get; } = [];

    public string Url => Urls[^1];

    /// <summary>Sends the request that created it. Null if the console did.</summary>
    public Func<Task<Reply>>? Request { get; init; }

    /// <summary>Whether its holder had the meetings role when it was created.</summary>
    public bool EndsWithRole { get; init; }

    /// <summary>Whether its holder created it by joining from the console.</summary>
    public bool IsOwn { get; init; }

    public Ending Ending { get; private set; }

    public bool IsActive => Ending is Ending.None;

    public DateTimeOffset? EndedAt { get; private set; }

    /// <summary>When its holder lost the account or the role, if that ended it.</summary>
    public DateTimeOffset? HolderLeftAt { get; private set; }

    /// <summary>By when the product has noticed that. Its job cannot run while a wait makes the clock jump.</summary>
    public DateTimeOffset? NoticedAt { get; set; }

    public bool IsSpent { get; set; }

    /// <summary>Whether the current step has promised it a new URL.</summary>
    public bool AwaitsUrl { get; set; } = true;

    /// <summary>The cookie of the browser that last joined with it.</summary>
    public string Cookie { get; set; } = "visitor=new";

    public DateTimeOffset? InvitedAt { get; set; }

    /// <summary>Whether its holder has been promised an email about its current state.</summary>
    public bool IsAnnounced { get; set; }

    /// <summary>Whether a meeting ended while the mail server was down, so that its invitation may be dropped.</summary>
    public bool MayBeUninformed { get; set; }

    /// <summary>The UID in its emails, or null if none has arrived.</summary>
    public string? CalendarUid { get; set; }

    /// <summary>What its holder has answered to "I cannot come".</summary>
    public GuestAnswer Answer { get; } = new();

    public static string GetKey(string url) => url.TrimEnd('/').Split('/')[^1];

    public void Announce() => IsAnnounced = InvitedAt is not null;

    public void End(Ending ending, DateTimeOffset now, bool isAnnounced = false)
    {
        Ending = ending;
        EndedAt ??= now;
        IsAnnounced = isAnnounced && InvitedAt is not null;
    }

    public void EndWithAccess(DateTimeOffset leftAt, DateTimeOffset now)
    {
        End(Ending.Revoked, now);
        HolderLeftAt = leftAt;
    }

    public void RenewIfSpent()
    {
        AwaitsUrl |= IsSpent;
        IsSpent = false;
    }

    public override string ToString() => $"{person}'s link to {topic} ({Ending})";
}
