namespace Actors;

/// <summary>Who made a change, as a history stores it.</summary>
/// <param name="Id">
/// The ID of a staff account or an API key. Its name is read when the history is shown, so it goes with the account.
/// </param>
/// <param name="Name">The name of a person who signed in through an identity provider, and so has no account.</param>
/// <param name="Via">The operation of which the change was a part, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.actor")]
public sealed record Actor(ActorKind Kind, string? Id = null, string? Name = null, ParentOperation? Via = null)
{
    public static Actor Unknown { get; } = new(ActorKind.Unknown);

    public static Actor Product { get; } = new(ActorKind.System);

    public Actor Through(ParentOperation operation) => this with { Via = operation };
}
