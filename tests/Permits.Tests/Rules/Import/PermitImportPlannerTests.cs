using Actors.Api.Importing;
using Actors.Importing;
using ClosedXML.Excel;

namespace Actors.Permits.Tests.Rules;

/// <summary>Tests how registers are read. The headers imitate public lists, and the rows are invented.</summary>
public sealed class PermitImportPlannerTests
{
    [Theory]
    [InlineData("approved-is-a-date.csv", "lastName:1 number:2 starts:3 ends:4")]
    [InlineData("issued-date.csv", "number:1 lastName:2 starts:3 ends:4")]
    [InlineData("renewal-after.csv", "number:1 lastName:2 purpose:3 starts:4 ends:5")]
    public void Plan_SampleFile_NeedsNoAnswerAndMatchesItsGoldenFile(string name, string columns)
    {
        var table = Read(SampleFiles.Read($"permits/{name}"));
        var plan = Plan(table);

        Assert.Equal(columns, Describe(table));
        Assert.Empty(plan.Questions);
        GoldenPlanFile.Verify(1, string.Join('\n', plan.Permits.Select(permit => Describe(permit.Row)).Prepend(name)));
    }

    [Theory]
    [InlineData(
        "DOING BUSINESS AS NAME;LEGAL NAME;APPLICATION CREATED DATE;PAYMENT DATE;LICENSE TERM START DATE;"
            + "LICENSE TERM EXPIRATION DATE;DATE ISSUED;LICENSE STATUS CHANGE DATE"
            + "|BEAN BAR;OAK FOODS LLC;01/20/2027;;02/16/2027;02/15/2029;02/18/2027;"
            + "|TWO FORKS;ELM DINING INC.;01/21/2027;01/22/2027;03/16/2027;03/15/2029;03/19/2027;04/01/2027",
        "lastName:2 starts:5 ends:6"
    )]
    [InlineData(
        "applicant_name;value;application_date;issue_date;final_date;expiration_date"
            + "|Ada King;$12,000.00;2026-11-02T00:00:00.000;2027-01-12T00:00:00.000;;2028-07-12T00:00:00.000"
            + "|Bo Li;$0.00;2026-11-03T00:00:00.000;2027-01-13T00:00:00.000;2027-02-01;2028-07-13T00:00:00.000",
        "lastName:1 starts:4 ends:6"
    )]
    [InlineData(
        "licenseno;insuranceexpire;expiredate;issueddate;contractor|E-101;2029-05-01;2028-01-31;2027-02-01;Volt & Sons",
        "number:1 ends:3 starts:4 lastName:5"
    )]
    [InlineData(
        "county_name;premises_name;original_issue_date;effective_date;expiration_date"
            + "|Kent;Blue Door;2001-03-01;2027-03-01;2029-02-28",
        "lastName:2 starts:4 ends:5"
    )]
    [InlineData(
        "permittee_s_first_name;permittee_s_last_name;filing_date;issuance_date;expiration_date"
            + "|ADA;KING;01/14/2027;01/15/2027;01/15/2028",
        "firstName:1 lastName:2 starts:4 ends:5"
    )]
    [InlineData(
        "Street;From;To;Permittee;Closure begins;Closure ends"
            + "|Mill Lane;Oak Road;Elm Road;Dig Ltd;14 May 2027;2 June 2027",
        "lastName:4 starts:5 ends:6"
    )]
    [InlineData(
        "Trader;Fee paid;Granted;Renewal due|Ada King;£120.00;14/01/2027;13/01/2028|Bo Li;£0.00;15/01/2027;14/01/2028"
            + "|Cy Roy;£120.00;16/01/2027;15/01/2028",
        "lastName:1 starts:3 ends:4"
    )]
    [InlineData(
        "Holder;Approved;Approved by;Start date;End date|Ada King;2027-01-02;J. Roe;2027-02-01;2027-12-31"
            + "|Bo Li;;;2027-02-01;2027-12-31",
        "lastName:1 starts:4 ends:5"
    )]
    [InlineData(
        "Enseigne;Adresse;Date de la demande;Date de l’arrêté;Fin d’autorisation;Redevance"
            + "|Le Zinc;4 rue des Lilas;02/12/2026;15/01/2027;31/10/2027;1 250,50 €",
        "lastName:1 starts:4 ends:5"
    )]
    [InlineData(
        "Nom de l’exploitant;Prénom de l’exploitant;Validé;Date d’échéance|Hervin;Tom;1er mars 2027;31 août 2027",
        "lastName:1 firstName:2 starts:3 ends:4"
    )]
    [InlineData(
        "Aktenzeichen;Antragsteller;Befristet bis;Genehmigt am;Antragsdatum;Gebühr"
            + "|SN-27-1;Café Linde GmbH;31.10.2027;15.03.2027;01.02.2027;85,00 EUR",
        "number:1 lastName:2 ends:3 starts:4"
    )]
    [InlineData("Betreiber;Beginn;Ende|Kiosk Nord;1. März 2027;31. Oktober 2027", "lastName:1 starts:2 ends:3")]
    [InlineData("Name;Start;End;Good through|Ada King;2027-02-01;;2027-12-31", "lastName:1 starts:2 ends:4")]
    [InlineData("Name;Loppuu;Alkaa|Ada King;2027-12-31;2027-02-01", "lastName:1 ends:2 starts:3")]
    public void Plan_PublicRegister_ProposesHolderAndPeriodWithoutAQuestion(string file, string columns)
    {
        var table = Read(file);
        var plan = Plan(table);

        Assert.Equal(columns, Describe(table));
        Assert.Empty(plan.Questions);
        Assert.All(plan.Permits, permit => Assert.Equal(ImportOutcome.New, permit.Row.Outcome));
    }

    [Fact]
    public void Plan_WardsThatLookLikeNames_AsksAndKeepsTheLicenceNumbers()
    {
        var table = Read(SampleFiles.Read("permits/ward-is-no-holder.csv")) with { AcceptsSuggestions = true };

        var question = Assert.Single(Plan(table).Questions);
        var rejected = Plan(table with { Answers = table.Answers.Add(question.Id, "no") });
        var confirmed = Plan(table with { Answers = table.Answers.Add(question.Id, "yes") });

        Assert.Equal("number:1 lastName:3 starts:4 ends:5", Describe(table));
        Assert.Equal((3, null), (question.Column, question.Answer));
        Assert.All(rejected.Permits, permit => Assert.Equal("holder_unknown", permit.Row.Problem?.Code));
        Assert.All(confirmed.Permits, permit => Assert.Equal(ImportOutcome.New, permit.Row.Outcome));
        Assert.Empty(Plan(table.WithUse(2, [PermitColumns.LastName], isKept: false)).Questions);
    }

    [Theory]
    [InlineData(
        "Ward;Start;End|City Centre;2027-02-01;2027-12-31|Old Town;2027-02-01;2027-12-31"
            + "|Leith Walk;2027-02-01;2027-12-31"
    )]
    [InlineData("Ada King;2027-02-01;2027-12-31;17|Bo Li;2027-02-01;2027-12-31;18|Cy Roy;2027-02-01;2027-12-31;19")]
    public void Plan_HolderThatNoHeaderSuggests_IsAskedAboutUnlessTheCallerChoseIt(string file)
    {
        Assert.Equal("holder-1", Assert.Single(Plan(Read(file)).Questions).Id);
        Assert.Empty(Plan(Read(file, "lastName:1")).Questions);
    }

    [Theory]
    [InlineData("Taxi licence no.;Notes", "lastName:1 number:2")]
    [InlineData("street_trading_permit_number;Notes", "lastName:1 number:2")]
    [InlineData("Holder’s date of birth;Parking permit type", "lastName:1 birthDate:2 purpose:3")]
    [InlineData("Taxi licence number;Permit number", "lastName:1 number:3")]
    [InlineData("Taxi licence number;Stall licence number", "lastName:1")]
    [InlineData("Phone number;Driving licence number", "lastName:1")]
    [InlineData("Previous permit number;Suivi du dossier", "lastName:1")]
    public void Columns_WithAHeaderThatEndsInAKnownOne_AreRecognisedIfUnambiguous(string headers, string columns) =>
        Assert.Equal(columns, Describe(Read($"Name;{headers}|Ada King;400001;400002")));

    [Fact]
    public void Plan_WorkbookWithDateCells_ProposesThePeriod()
    {
        using var book = new XLWorkbook();
        object[][] rows =
        [
            ["Licensee", "Lapses", "Approved", "Fees paid"],
            ["Ada King", new DateTime(2027, 11, 3), new DateTime(2027, 2, 1, 9, 30, 0), 0],
        ];
        book.AddWorksheet("Licences").FirstCell().InsertData(rows);
        using var file = new MemoryStream();
        book.SaveAs(file);

        var table = Read(file.ToArray());

        Assert.Equal("lastName:1 ends:2 starts:3", Describe(table));
        Assert.Empty(Plan(table).Questions);
    }

    [Theory]
    [InlineData("Name;Applied;Issued|Ada;2027-01-02;2027-02-01", "lastName:1 starts:3")]
    [InlineData("Name;Issued;Last modified|Ada;2027-01-02;2027-02-01", "lastName:1 starts:2")]
    [InlineData("Name;Issued;Revoked on|Ada;2027-01-02;2027-02-01", "lastName:1 starts:2")]
    [InlineData("Name;Syntynyt;Expires|Ada;1980-01-02;2027-02-01", "lastName:1 ends:3")]
    [InlineData("Name;Päivä|Ada;2027-02-01", "lastName:1")]
    public void Columns_WithDatesThatAreNoPeriod_AreNotProposed(string file, string columns) =>
        Assert.Equal(columns, Describe(Read(file)));

    [Fact]
    public void Plan_PermitWithADateOfRevocation_IsAskedAboutAndLeftOut()
    {
        var plan = Plan(
            Read("Name;Issued;Revoked on;Expires|Ada;2027-01-02;;2027-12-31|Bo;2027-01-02;2027-01-03;2027-12-31")
        );

        Assert.Null(Assert.Single(plan.Questions).Answer);
        Assert.Equal([ImportOutcome.New, ImportOutcome.Skipped], plan.Permits.Select(permit => permit.Row.Outcome));
    }

    [Fact]
    public void ProposedHolder_GivesWayToAChosenOrganisation_UnlessTheUserKeptBoth()
    {
        const string File = "Owner or agent;Shop;Start;End|Ada King;Bean Bar;2027-01-02;2027-12-31";
        var table = Read(File);
        var both = table.WithUse(2, [PermitColumns.Organisation], isKept: false);
        var before = new RememberedColumn(PermitColumns.Organisation.Name, Detected: 0, Chosen: 2);
        var remembered = RememberedImport.Create(Guid.NewGuid(), both, []);

        Assert.Equal("organisation:2 starts:3 ends:4", Describe(Read(File, "organisation:2")));
        Assert.Equal(
            "organisation:2 starts:3 ends:4",
            Describe((remembered with { Columns = [before] }).ApplyTo(table)!)
        );
        Assert.Equal("lastName:1 organisation:2 starts:3 ends:4", Describe(remembered.ApplyTo(table)!));
    }

    private static ImportTable Read(string file, string? columns = null) =>
        Read(Encoding.UTF8.GetBytes(file.Replace('|', '\n')), columns);

    private static ImportTable Read(byte[] file, string? columns = null)
    {
        var sheets = SheetReader.Read(new MemoryStream(file), charset: null, TestContext.Current.CancellationToken);
        return ImportEndpoints.CreateTable(sheets, new ImportQuery { Columns = columns }, PermitColumns.All);
    }

    private static PermitImportPlan Plan(ImportTable table) =>
        PermitImportPlanner.Plan(table, [], new HashSet<long>(), new HashSet<int>(), new DateOnly(2027, 1, 4));

    private static string Describe(ImportTable table)
    {
        var columns = table.Columns.Where(pair => pair.Value > 0).OrderBy(pair => pair.Value);
        return string.Join(' ', columns.Select(pair => $"{pair.Key.Name}:{pair.Value}"));
    }

    private static string Describe(ImportRow row)
    {
        var codes = row.Warnings.Prepend(row.Problem).OfType<ImportProblem>().Select(problem => problem.Code);
        return $"{string.Join(' ', codes.Prepend($"{row.Source.Line} {row.Outcome}"))}; {row.Name}; {row.Details}";
    }
}
