using Actors.Importing;

namespace Actors.Printing.Tests.Rules;

/// <summary>Tests which surname an import reads from a row, and which stored member it takes the row for.</summary>
public sealed class MemberIdentityImportTests
{
    [Theory]
    [InlineData("Birchwood, Alma", "BIRCHWOOD")]
    [InlineData("García López, Ana María", "GARCÍA LÓPEZ")]
    [InlineData("Berg, Jan van der", "VAN DER BERG")]
    [InlineData("Herr, Anna", "HERR")]
    [InlineData("DUPONT Marie Claire", "DUPONT")]
    [InlineData("Jan van der BERG", "VAN DER BERG")]
    [InlineData("LI Na", "LI")]
    [InlineData("Mme LE GALL Anne", "LE GALL")]
    [InlineData("Dr. J.-P. Roux", "ROUX")]
    [InlineData("Мирова Анна Ильинична", "МИРОВА")]
    [InlineData("Глеб Олегович Лесков", "ЛЕСКОВ")]
    [InlineData("Рощин М.П.", "РОЩИН")]
    [InlineData("Sukarno", "SUKARNO")]
    public void Plan_NameThatShowsItsSurname_AsksNothing(string name, string surname)
    {
        var plan = Plan($"FullName;LibraryCardNumber|{name};LI-01");

        Assert.Empty(plan.Questions);
        Assert.Equal(new NewMember(surname, "LI-01", null), Assert.Single(plan.Changes).New);
    }

    [Theory]
    [InlineData("Alma Birchwood", "givenFirst", "BIRCHWOOD")]
    [InlineData("Birchwood Alma", "surnameFirst", "BIRCHWOOD")]
    [InlineData("Lloyd Webber", "whole", "LLOYD WEBBER")]
    [InlineData("Maria de la Cruz", "givenFirst", "DE LA CRUZ")]
    [InlineData("van der Berg Jan", "surnameFirst", "VAN DER BERG")]
    [InlineData("Ben de Vries", "givenFirst", "DE VRIES")]
    [InlineData("Ben Smith", "givenFirst", "SMITH")]
    [InlineData("Mr John F. Smith-Jones, Jr.", "givenFirst", "SMITH-JONES")]
    [InlineData("Anna Le (née Roy)", "givenFirst", "LE")]
    [InlineData("Ana María García López", "givenFirstDouble", "GARCÍA LÓPEZ")]
    [InlineData("Ana García", "givenFirstDouble", "GARCÍA")]
    public void Plan_NameInAnUnknownOrder_AsksAndShowsTheResult(string name, string answer, string surname)
    {
        var file = $"Name;Card number|{name};5501";
        Assert.Null(Assert.Single(Plan(file).Questions).Answer);

        var row = Assert.Single(Plan(file, answer: $"names:{answer}").Rows);

        Assert.Equal(surname, row.Name);
        Assert.Contains(name, $"{row.Name} {row.Details}", StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public void Plan_NamesUnderAnUnknownHeader_FindsThemByTheirValues()
    {
        var plan = Plan("Card number;Reader|11;Alma Birchwood|12;Boris Quennell|13;Dev Ashgrove");

        Assert.Equal(["BIRCHWOOD", "QUENNELL", "ASHGROVE"], plan.Rows.Select(row => row.Name));
    }

    [Theory]
    [InlineData("Nom;Card number|Lloyd Webber;1|Roy;2|Le Gall;3|De Vries;4")]
    [InlineData("Name;Card number;Vorname|Lloyd Webber;1;Anna")]
    [InlineData("Apellidos;Card number|Lloyd Webber;1|García López;2|Ruiz Soto;3")]
    public void Plan_ColumnOfSurnames_KeepsThoseOfTwoWordsWithoutAnOpenQuestion(string file)
    {
        var plan = Plan(file);

        Assert.DoesNotContain(plan.Questions, question => question.Answer is null);
        Assert.Equal("LLOYD WEBBER", plan.Rows[0].Name);
    }

    [Theory]
    [InlineData("ALMA BIRCHWOOD", "Name;Card number|Alma Birchwood;5501")]
    [InlineData("BIRCHWOOD, ALMA", "Name;Card number|Birchwood, Alma;5501")]
    [InlineData("ALMA BIRCHWOOD", "First name;Last name;Card number|Alma;Birchwood;5501")]
    [InlineData("ALMA", "Name;Card number|Alma Birchwood;5501")]
    public void Plan_NameThatAnEarlierImportMisread_CorrectsThatMember(string stored, string file)
    {
        var plan = Plan(file, $"{stored};5501", "names:givenFirst");

        Assert.DoesNotContain(plan.Questions, question => question.Answer is null);
        var change = Assert.Single(plan.Changes);
        Assert.Equal((1L, "BIRCHWOOD"), (change.Member, change.New!.Surname));
    }

    [Fact]
    public void Plan_FullNamesOfStoredMembers_TakesTheirOrderAndKeepsWhatStaffChose()
    {
        var plan = Plan(
            "Name;Card number|Roy Anna;1|Blanc Paul;2|García López Ana;3|Smith Mary Jane;4",
            "ROY;1|BLANC;2|GARCÍA LÓPEZ;3|SMITH;4"
        );

        Assert.Equal("surnameFirst", Assert.Single(plan.Questions).Answer);
        Assert.Empty(plan.Changes);
    }

    [Theory]
    [InlineData("Roux;5510|Blanc;7702", "number", "same")]
    [InlineData("Roux;55011|Blanc;7702", "number", "same")]
    [InlineData("Roux;5502", "number", "other")]
    [InlineData("Roux;9377|Blanc;7702|Caron;8803", "namesake", "other")]
    [InlineData("Rouxe;5510|Blanc;7702", "number", "same")]
    [InlineData("Ruox;551|Blanc;7702", "number", "same")]
    [InlineData("Doux;5502", "number", "other")]
    [InlineData("Rouxe;9377|Blanc;7702|Caron;8803", "namesake", "other")]
    [InlineData("Rouxe;5501", "surname", "same")]
    [InlineData("Roux-Petit;5501", "surname", "same")]
    [InlineData("Weber;5501", "surname", "other")]
    public void Plan_RowThatMayBeACorrection_AsksAndKeepsTheMemberIfItIs(string rows, string id, string likely)
    {
        const string Stored = "ROUX;5501|BLANC;7702|CARON;8803";
        var file = $"Surname;Card number|{rows}";

        var question = Assert.Single(Plan(file, Stored).Questions, asked => asked.Id == id);
        var change = Assert.Single(Plan(file, Stored, $"{id}:same").Changes);

        Assert.Equal(likely, question.Suggestion ?? question.Answer);
        Assert.Equal(1L, change.Member);
    }

    [Fact]
    public void Plan_WithAMisspeltAndAReplacedSurname_SuggestsAnAnswerForEach()
    {
        var plan = Plan("Surname;Card number|Černá-Dvořák;1|Weber;2", "ÈERNÁ-DVOØÁK;1|BLANC;2");

        Assert.Equal([ImportOutcome.Updated, ImportOutcome.Refused], plan.Rows.Select(row => row.Outcome));
    }

    [Fact]
    public void Plan_RelativeOfAListedMember_AsksNothing() =>
        Assert.Empty(Plan("Surname;Card number|Roux;5501|Roux;5502", "ROUX;5501").Questions);

    [Fact]
    public void Plan_NewcomerWithTheNextNumberOfAnAbsentMember_IsNotTakenForThem()
    {
        var plan = Plan("Surname;Card number|Weber;5502|Blanc;7702|Caron;8803", "ROUX;5501|BLANC;7702|CARON;8803");

        Assert.Equal("absent", Assert.Single(plan.Questions).Id);
    }

    /// <param name="file">The lines, separated by bars.</param>
    /// <param name="stored">The members as <c>surname;number</c>, separated by bars. Their IDs start at 1.</param>
    private static MemberImportPlan Plan(string file, string stored = "", string answer = "absent:keep")
    {
        var sheet = new Sheet(
            "",
            [.. file.Split('|').Select((line, index) => new SheetRow(index + 1, [.. line.Split(';')]))]
        );
        var pair = answer.Split(':');
        var table = ImportTable.FromBestSheet([sheet], MemberColumns.All, headerLine: 1) with
        {
            Answers = ImmutableDictionary<string, string>.Empty.Add(pair[0], pair[1]),
        };
        var members = stored
            .Split('|', StringSplitOptions.RemoveEmptyEntries)
            .Select(member => member.Split(';'))
            .Select((cells, index) => new PrintOwner(index + 1, cells[0], cells[1], StudentNumber: null));
        var known = new KnownMembers(
            [.. members],
            ImmutableDictionary<long, StoredTerms>.Empty,
            ImmutableHashSet<long>.Empty,
            Groups: []
        );
        return MemberImportPlanner.Plan(table, known, today: new(2027, 1, 15));
    }
}
