using Actors.Importing;

namespace Actors.Tallying.Tests.Rules;

public sealed class PermitTicketsTests
{
    private static readonly DateTimeOffset s_end = new(2027, 6, 30, 22, 0, 0, TimeSpan.Zero);
    private static readonly EntryRules s_rules = EntryRules.CreateDefault("Europe/Paris");

    private static readonly TicketEdit s_fromPermit = new(
        Fields: new([new("Autorisation", "7"), new("name", "Ada Lovelace")], [new("dossier", "manual_7")]),
        Validity: new(Start: null, s_end),
        Origin: EditOrigin.Permit
    );

    private static readonly CertificateInfo s_ticket = Decide(
        CertificateEdits.CreateBlank(Guid.NewGuid(), "permits"),
        s_fromPermit
    ).Certificate!;

    [Fact]
    public void Decide_StaffChangeTheValidityOrRemoveThePermit_IsRejected()
    {
        TicketEdit[] edits =
        [
            new(Validity: new(Start: null, s_end.AddDays(1))),
            new(Validity: new(Start: null, s_end.AddDays(1)), Origin: EditOrigin.Derived),
            new(Fields: new(s_ticket.Data, Metadata: [])),
        ];

        Assert.All(edits, edit => Assert.Equal(SaveCertificateStatus.FollowsPermit, Decide(s_ticket, edit).Status));
    }

    [Fact]
    public void Decide_StaffBlockTheTicketOrAddANote_IsSaved() =>
        Assert.Equal(SaveCertificateStatus.Saved, Decide(s_ticket, new(Blocked: true, Note: "Ask for ID")).Status);

    [Fact]
    public void Decide_TicketWithOnlyAColumnNamedDossier_ChangesItsValidity()
    {
        var ordinary = s_ticket with { Data = [new("name", "Ada Lovelace")] };

        Assert.Equal(SaveCertificateStatus.Saved, Decide(ordinary, new(Validity: new(Start: null, End: null))).Status);
    }

    [Fact]
    public void Decide_PermitSavesATicketThatStaffOnceRenewed_RestoresThePermitsEnd()
    {
        var renewedEnd = s_end.AddYears(1);
        var renewed = s_ticket with { ValidityEnd = renewedEnd, Pass = new([], End: renewedEnd, StatedEnd: s_end) };

        Assert.Equal(s_end, Decide(renewed, s_fromPermit).Certificate!.ValidityEnd);
    }

    [Fact]
    public void ApplyPass_Renewal_IsRejected()
    {
        var renewal = new PassCommand(PassAction.Extend, Guid.NewGuid(), Renews: true, ValidityEnd: s_end.AddYears(1));

        var (status, _) = PassRules.Apply(s_ticket, renewal, s_rules, s_end, entriesUsed: 0);

        Assert.Equal(PassStatus.FollowsPermit, status);
    }

    [Theory]
    [InlineData("2030-01-01", "Refused ticket_follows_permit")]
    [InlineData("2027-06-30", "Unchanged ")]
    public void PlanImport_RowOfTheTicket_IsRefusedIfItChangesTheValidity(string lastDay, string expected)
    {
        var fair = new SimulatedEvent();
        fair.Apply(fair.Plan(CreateTable("2027-06-30")));
        var ticket = Assert.Single(fair.Tickets.List());
        var fields = new TicketFields(
            ticket.Data.Add(new("Autorisation", "7")),
            ticket.Metadata.Add(new("dossier", "manual_7"))
        );
        fair.Tickets.Change(ticket.Id, new(Fields: fields, Origin: EditOrigin.Permit));

        var result = Assert.Single(fair.Plan(CreateTable(lastDay)).Rows).Result;

        Assert.Equal(expected, $"{result.Outcome} {result.Problem?.Code}");
    }

    private static ImportTable CreateTable(string lastDay)
    {
        var sheet = new Sheet("List", [new(1, ["Name", "Valid until"]), new(2, ["Ada Lovelace", lastDay])]);
        return ImportTable.FromBestSheet([sheet], AttendeeFields.All, headerLine: 1).WithDetectedDateOrder();
    }

    private static SaveCertificateOutcome Decide(CertificateInfo current, TicketEdit edit) =>
        CertificateEdits.Decide(current, edit, session: null, s_rules, s_end);
}
