using Actors.Api.Repeats;

namespace Actors.Notifications.Tests.Simulation;

/// <summary>A repeated message, as staff typed it.</summary>
/// <param name="usual">The recipients and the text of the dates that are no exception.</param>
internal sealed class Series(string id, Message usual, RepeatDraft rule)
{
    public string Id => id;

    public Message Usual { get; set; } = usual;

    /// <summary>The form that gives its dates. Null once it is unclear what a longer series would have been.</summary>
    public RepeatDraft? Rule { get; set; } = rule;
}
