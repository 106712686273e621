namespace Actors.Tallying.Tests.Rules;

/// <summary>
/// Runs the table of cases that the scanner page runs too. The variable <c>ADMISSION_CASES</c> can name another table,
/// with a path that is absolute or relative to the repository.
/// </summary>
public sealed class AdmissionCaseTests
{
    private static readonly JsonArray s_cases = ReadCases();

    public static TheoryData<int, string> GetCases()
    {
        var cases = new TheoryData<int, string>();
        for (var index = 0; index < s_cases.Count; index++)
        {
            cases.Add(index, s_cases[index]!["name"]!.ToString());
        }

        return cases;
    }

    [Theory]
    [MemberData(nameof(GetCases))]
    public async Task Receive_CaseOfTheTable_GivesItsAnswersStateAndConflicts(int index, string name)
    {
        TestContext.Current.TestOutputHelper?.WriteLine(name);
        var expected = new AdmissionCase(s_cases[index]!.DeepClone());
        var certificate = new SimulatedCertificate(expected.Rules, expected.GetTicketAt)
        {
            Sessions = expected.Sessions,
        };

        foreach (var (report, occupancy) in expected.Uploads)
        {
            var stored = await certificate.ReceiveAsync(report, report.ReceivedAt, occupancy);
            if (report.Terms is { } stated)
            {
                Assert.Equal(stated.Until, stored.Terms!.Until);
            }
        }

        var answers = certificate
            .Events.Where(scan => scan.Type is not (TallyEventType.Undo or TallyEventType.Amend))
            .ToDictionary(scan => scan.EventId, scan => scan.Answer!.Value);
        Assert.Equal(expected.Answers, expected.ToNamed(answers));
        Assert.Equal(expected.Conflicts, expected.ToNamed(certificate.Totals.Conflicts));
        certificate.AssertEqualsFold(certificate.Events.Reverse());
        Assert.Empty(certificate.State.Zones.Select(visit => visit.Zone).Except(expected.State.Keys));
        foreach (var (zone, counts) in expected.State)
        {
            var visit = certificate.State.GetVisit(zone);
            Assert.Equal(counts, (visit.IsInsideAt(expected.At) ? 1L : 0L, visit.Entries, visit.Exits));
            Assert.Equal(counts, certificate.Totals.GetCounts(zone, expected.At));
        }

        foreach (var (zone, isNotCheckedOut) in expected.NotCheckedOut)
        {
            Assert.Equal(isNotCheckedOut, certificate.State.GetVisit(zone).IsNotCheckedOutAt(expected.At));
        }
    }

    private static JsonArray ReadCases()
    {
        var path = Environment.GetEnvironmentVariable("ADMISSION_CASES");
        var file = Repository.PathOf(string.IsNullOrEmpty(path) ? "tests/admission/cases.json" : path);
        return JsonNode.Parse(File.ReadAllText(file))!["cases"]!.AsArray();
    }
}
