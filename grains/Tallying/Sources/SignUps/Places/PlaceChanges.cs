namespace Actors.Tallying.Sources;

/// <summary>What a batch of commands has to store.</summary>
internal sealed class PlaceChanges
{
    /// <summary>The version that the page has once these changes are stored.</summary>
    public Guid Version { get; } = Guid.NewGuid();

    public Dictionary<Guid, SignUpDetails> Added { get; } = [];

    /// <summary>The latest values of new and changed sign-ups.</summary>
    public Dictionary<Guid, PlaceClaim> Saved { get; } = [];

    public HashSet<Guid> Deleted { get; } = [];

    public bool IsEmpty => Saved.Count == 0 && Deleted.Count == 0;
}

/// <summary>The part of a new sign-up that has no effect on places.</summary>
internal sealed record SignUpDetails(
    SubmitSignUp Form,
    ImmutableArray<TextPair> Answers,
    ImmutableArray<string> Disclosed,
    Guid Booking
);
