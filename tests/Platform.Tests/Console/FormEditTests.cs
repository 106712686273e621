using Actors.Api.Problems;
using Actors.Api.StaffConsole.Components;

namespace Actors.Platform.Tests.StaffConsole;

public sealed class FormEditTests
{
    private static readonly Room s_stored = new("Hall", Seats: 80, Note: "Ring twice");

    private readonly FormEdit<Room> _edit = new(s_stored, s_stored);

    [Fact]
    public void Merge_OfDifferentFields_KeepsBothChanges() =>
        Assert.Equal(
            new Room("Foyer", Seats: 20, Note: null),
            _edit.Merge(s_stored with { Name = "Foyer", Note = null }, s_stored with { Seats = 20 })
        );

    [Fact]
    public void Merge_OfOneFieldWithTwoNewValues_IsRefused() =>
        Assert.Throws<ProblemException>(() => _edit.Merge(s_stored with { Seats = 20 }, s_stored with { Seats = 30 }));

    [Fact]
    public void Merge_AfterItsOwnSaveWentUnanswered_IsAcceptedAgain()
    {
        var entered = s_stored with { Seats = 20 };

        Assert.Equal(entered, _edit.Merge(entered, entered));
    }

    [Fact]
    public void Merge_OfAFieldThatShowedADefault_KeepsWhatIsStored()
    {
        var stored = new Room("Hall");
        var shown = stored with { Seats = 100, Note = "" };

        var merged = new FormEdit<Room>(stored, shown).Merge(shown with { Name = "Foyer" }, stored);

        Assert.Equal(new Room("Foyer"), merged);
    }

    [Fact]
    public void Merge_OfDictionaries_AddsAndRemovesEachEntryByItself()
    {
        var edit = new FormEdit<Dictionary<char, bool>>(Tick("abc"), Tick("abc"));

        Assert.Equal("cde", string.Concat(edit.Merge(Tick("bcd"), Tick("ace")).Keys.Order()));

        static Dictionary<char, bool> Tick(string boxes) => boxes.ToDictionary(box => box, _ => true);
    }

    [Fact]
    public void Merge_OfARecordThatWasDeleted_IsRefused()
    {
        var edit = new FormEdit<Room?>(s_stored, s_stored);

        Assert.Throws<ProblemException>(() => edit.Merge(s_stored with { Seats = 20 }, current: null));
    }

    [Fact]
    public void GetChanges_OfOneField_OmitsTheOthers() =>
        Assert.Equal(
            new Room(Seats: 20),
            _edit.GetChanges(s_stored with { Seats = 20 }, s_stored with { Name = "Foyer" })
        );

    private sealed record Room(string? Name = null, int? Seats = null, string? Note = null);
}
