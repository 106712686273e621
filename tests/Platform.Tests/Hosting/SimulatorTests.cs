using Actors.ApiKit.Simulation;

namespace Actors.Platform.Tests.Hosting;

/// <summary>Tests the parts of the simulator that need no installation.</summary>
public sealed class SimulatorTests
{
    private static readonly ValueKey s_adasName = new("Ada", "name");
    private static readonly ValueKey s_bobsName = new("Bob", "name");

    [Fact]
    public async Task ShrinkAsync_LongHistory_KeepsOnlyTheStepsAndArgumentsThatFail()
    {
        var history = History.Parse(
            typeof(Office),
            "Office(IsLarge: true)\nWait(ADay)\nBackUp()\nRestart()\nWait(AnHour)\nDeactivate()\nRestore()"
        );

        var shortest = await new Shrinker(await ReplayAsync(history), ReplayAsync).ShrinkAsync();

        Assert.Equal("Office()\nBackUp()\nWait(TenMinutes)\nRestore()", $"{shortest.History}");

        static Task<Run> ReplayAsync(History candidate)
        {
            var fails = candidate.Steps.SkipWhile(step => step is not BackUp).Any(step => step is Wait);
            return Task.FromResult(new Run(candidate, [], fails ? new("a rule", "") : null));
        }
    }

    [Fact]
    public void Parse_UnknownArgument_NamesIt() =>
        Assert.Contains(
            "AWeek",
            Assert.Throws<FormatException>(() => History.Parse(typeof(Office), "Office()\nWait(AWeek)")).Message,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("Imported", "Corrected", "undo: restores what its action changed")]
    [InlineData("Old", "Old", "undo: keeps every later decision")]
    [InlineData("Old", "Corrected", null)]
    public void Check_UndoAfterACorrection_RequiresBothRules(string ada, string bob, string? broken)
    {
        var decisions = new Decisions();
        decisions.Check(Names("Old", "Old"));
        decisions.AboutEveryone();
        decisions.CanBeUndoneWith("import");
        decisions.Check(Names("Imported", "Imported"));
        decisions.About("Bob");
        decisions.Check(Names("Imported", "Corrected"));

        decisions.Undo("import");
        var violation = (ViolationException?)Record.Exception(() => decisions.Check(Names(ada, bob)));

        Assert.Equal(broken, violation?.Invariant);
    }

    [Fact]
    public void Check_ChangeOfABystander_Fails()
    {
        var decisions = new Decisions();
        decisions.Check(Names("Old", "Old"));
        decisions.About("Ada");

        Assert.Throws<ViolationException>(() => decisions.Check(Names("New", "New")));
    }

    private static Dictionary<ValueKey, string> Names(string ada, string bob) =>
        new() { [s_adasName] = ada, [s_bobsName] = bob };

    internal sealed record Office(bool IsLarge) : Setup
    {
        public override World CreateWorld() => throw new NotSupportedException();
    }
}
