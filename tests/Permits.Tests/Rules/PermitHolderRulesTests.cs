namespace Actors.Permits.Tests.Rules;

public sealed class PermitHolderRulesTests
{
    private static readonly PermitEntry s_ada = new(
        "Ada",
        "Lovelace",
        new(1990, 12, 10),
        new(2027, 1, 1),
        new(2028, 1, 1)
    );

    [Theory]
    [InlineData("Ada", "Lovelace", 11, false, false)]
    [InlineData("Lovelace", "Ada", 10, false, false)]
    [InlineData("Ada", "Lovelance", 10, false, false)]
    [InlineData("Ada", "King", 10, false, false)]
    [InlineData("Ada", "King", 11, true, true)]
    [InlineData("Grace", "Lovelace", 10, true, false)]
    [InlineData("Grace", "Hopper", 10, true, false)]
    [InlineData("Grace", "Hopper", 11, true, true)]
    public void IsAnotherPerson_NewValues_DependsOnNameAndBirthDate(
        string firstName,
        string lastName,
        int day,
        bool whenEntered,
        bool atSource
    )
    {
        var next = s_ada with { FirstName = firstName, LastName = lastName, BirthDate = new(1990, 12, day) };

        Assert.Equal(whenEntered, PermitHolderRules.IsAnotherPerson(s_ada, next));
        Assert.Equal(atSource, PermitHolderRules.IsAnotherPerson(ToDossier(s_ada), ToDossier(next)));

        static Dossier ToDossier(PermitEntry entry) => ManualPermits.ToDossier(ManualPermits.GetKey(100_000), entry);
    }
}
