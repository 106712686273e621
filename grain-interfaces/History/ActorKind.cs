namespace Actors;

/// <summary>Who made a change.</summary>
[GenerateSerializer, Alias("actors.actor-kind")]
public enum ActorKind
{
    /// <summary>It was not recorded.</summary>
    Unknown = 0,

    Staff = 1,
    ApiKey = 2,

    /// <summary>A guest of the meeting, through a personal link.</summary>
    Guest = 3,

    /// <summary>The person who has the ticket, through its link.</summary>
    Attendee = 4,

    /// <summary>The dossier source.</summary>
    Source = 5,

    /// <summary>The ticket shop.</summary>
    Shop = 6,

    /// <summary>A scanner, which adds walk-ins and records entries.</summary>
    Scanner = 7,

    /// <summary>Actors itself.</summary>
    System = 8,
}
