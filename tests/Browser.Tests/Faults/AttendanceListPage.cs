namespace Actors.Browser.Tests.Faults;

/// <summary>An event's attendance list.</summary>
public sealed class AttendanceListPage() : EventFiguresPage("/roll?state=present")
{
    protected override ILocator LocateFigure(int attendees) => Staff.Row().Nth(attendees - 1);
}
