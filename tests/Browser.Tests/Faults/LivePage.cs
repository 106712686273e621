namespace Actors.Browser.Tests.Faults;

/// <summary>An event's <i>Live</i> page.</summary>
public sealed class LivePage() : EventFiguresPage(path: "")
{
    protected override ILocator LocateFigure(int attendees) =>
        Page.GetByRole(AriaRole.Link, new() { Name = $"Arrived {attendees}", Exact = true });
}
