namespace Actors.Tallying;

/// <summary>What a ticket without a session is for, in an event that has sessions.</summary>
/// <remarks>It decides who is expected and who holds a place, and never who may enter.</remarks>
[GenerateSerializer, Alias("actors.tallying.session-scope")]
public enum SessionScope
{
    /// <summary>No one has chosen. The holder is expected at every session, but holds no place before entering.</summary>
    NotChosen = 0,

    /// <summary>The holder is expected and holds a place at every session, as a member of a choir does.</summary>
    Every = 1,

    /// <summary>The holder may come to any session and is never expected, as with a museum's pass.</summary>
    Any = 2,
}
