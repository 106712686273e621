using Microsoft.AspNetCore.Components;

namespace Actors.Api.Tallying.Sources;

/// <summary>The base class of an event's public pages and their parts.</summary>
public abstract class EventPageComponent : PublicComponent
{
    [Parameter, EditorRequired]
    public EventVisit Visit { get; set; } = null!;

    protected SignUpSettings Settings => Visit.Event.Settings;
}
