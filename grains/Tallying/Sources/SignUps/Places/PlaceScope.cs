namespace Actors.Tallying.Sources;

/// <summary>What must be read for a command. The one session of an event without sessions is always read.</summary>
internal sealed record PlaceScope
{
    public static PlaceScope None { get; } = new();

    public static PlaceScope Everything { get; } = new() { IsEverything = true };

    public ImmutableArray<Guid> Sessions { get; init; } = [];

    /// <summary>The sign-ups whose sessions are needed, with the other places of their mailboxes.</summary>
    public ImmutableArray<Guid> SignUps { get; init; } = [];

    /// <summary>Further mailboxes whose places are needed. A booked sign-up may have no claim.</summary>
    public ImmutableArray<PlaceOwner> Owners { get; init; } = [];

    /// <summary>The waiting parties whose tickets are needed if their session is read.</summary>
    public ImmutableHashSet<Guid> Candidates { get; init; } = [];

    /// <summary>Whether to read all sessions that have claims, and to reuse nothing from earlier reads.</summary>
    public bool IsEverything { get; private init; }

    public static PlaceScope ForSignUp(Guid id) => new() { SignUps = [id] };

    public static PlaceScope ForSession(Guid? session) => session is { } id ? new() { Sessions = [id] } : None;

    public static PlaceScope Combine(IReadOnlyCollection<PlaceScope> scopes) =>
        new()
        {
            Sessions = [.. scopes.SelectMany(scope => scope.Sessions).Distinct()],
            SignUps = [.. scopes.SelectMany(scope => scope.SignUps).Distinct()],
            Owners = [.. scopes.SelectMany(scope => scope.Owners).Distinct()],
            IsEverything = scopes.Any(scope => scope.IsEverything),
        };
}

/// <summary>A mailbox, with one of its sign-ups.</summary>
internal sealed record PlaceOwner(Guid SignUp, string Mailbox);
