namespace Actors.Tallying.Tests.Rules;

public sealed class UndoRulesTests
{
    private static readonly CertificateInfo s_former = new(
        Guid.NewGuid(),
        "expo",
        [],
        [],
        ValidityStart: null,
        ValidityEnd: null,
        Version: 1,
        Revoked: false,
        QrText: "",
        Revision: 1,
        Type: "day",
        IsAsImported: true
    );

    [Theory]
    [InlineData(true, "vip", 3, "old", UndoOutcome.Restored)]
    [InlineData(true, "vip", 4, "old", UndoOutcome.Scanned)]
    [InlineData(true, "vip", 3, "new", UndoOutcome.Mailed)]
    [InlineData(false, "vip", 3, "old", UndoOutcome.Edited)]
    [InlineData(true, "crew", 3, "old", UndoOutcome.Edited)]
    [InlineData(true, "day", 4, "new", UndoOutcome.Unchanged)]
    [InlineData(false, "day", 3, "old", UndoOutcome.Unchanged)]
    public void DecideChanged_TicketThatWasUsedBeforeTheImport_CountsOnlyWhatHappenedSince(
        bool isAsImported,
        string type,
        int passages,
        string mail,
        UndoOutcome expected
    )
    {
        var before = TicketBeforeImport.Create(
            ImportAction.Update,
            new(s_former, Passages: 3, "old"),
            s_former with
            {
                Type = "vip",
            }
        );
        var now = new TicketUsage(
            s_former with
            {
                IsAsImported = isAsImported,
                Type = type,
            },
            passages,
            mail,
            BeforeImport: before
        );

        Assert.Equal(expected, UndoRules.DecideChanged(now, replacement: null, secondReplacement: null));
    }

    [Theory]
    [InlineData(1, 1, UndoOutcome.Restored, 1)]
    [InlineData(1, 8, UndoOutcome.Restored, 8)]
    [InlineData(2, 2, UndoOutcome.Restored, 1)]
    [InlineData(2, 9, UndoOutcome.Edited, 1)]
    public void DecideChanged_AfterAMoveOfTheEvent_NeverPutsOutdatedDatesBack(
        int importedDay,
        int currentDay,
        UndoOutcome expected,
        int restoredDay
    )
    {
        var imported = OnDay(importedDay) with { Type = "vip" };
        var before = TicketBeforeImport.Create(ImportAction.Update, new(OnDay(1)), imported);
        var now = new TicketUsage(OnDay(currentDay) with { Type = "vip" }, BeforeImport: before);

        Assert.Equal(expected, UndoRules.DecideChanged(now, replacement: null, secondReplacement: null));
        Assert.Equal(OnDay(restoredDay).ValidityStart, UndoRules.GetValuesToRestore(before, now.Ticket).ValidityStart);

        static CertificateInfo OnDay(int day) =>
            s_former with
            {
                ValidityStart = DateTimeOffset.UnixEpoch.AddDays(day),
            };
    }

    [Fact]
    public void DecideChanged_RevokedBeforeTheImportReachedIt_StaysRevoked()
    {
        var found = new TicketUsage(s_former with { Revoked = true });
        var now = found with { BeforeImport = TicketBeforeImport.Create(ImportAction.Revoke, found, found.Ticket) };

        Assert.Equal(UndoOutcome.Unchanged, UndoRules.DecideChanged(now, replacement: null, secondReplacement: null));
    }

    [Theory]
    [InlineData(true, UndoOutcome.Edited)]
    [InlineData(false, UndoOutcome.Unchanged)]
    public void DecideChanged_ReplacedBeforeTheImportReachedIt_ListsARevokedReplacement(
        bool isRevoked,
        UndoOutcome expected
    )
    {
        var found = new TicketUsage(s_former with { Revoked = true });
        var now = found with { BeforeImport = TicketBeforeImport.Create(ImportAction.Revoke, found, found.Ticket) };
        var replacement = new TicketUsage(s_former with { Id = Guid.NewGuid(), Revoked = isRevoked });

        Assert.Equal(expected, UndoRules.DecideChanged(now, replacement, secondReplacement: null));
    }

    [Theory]
    [InlineData(true, false, UndoOutcome.Reissued)]
    [InlineData(true, true, UndoOutcome.Edited)]
    [InlineData(false, false, UndoOutcome.Edited)]
    [InlineData(false, true, UndoOutcome.Edited)]
    public void DecideChanged_TransferredAgainWithTheFormerValues_ContinuesOnlyItsOwnReturn(
        bool isFormerHolder,
        bool isRevoked,
        UndoOutcome expected
    )
    {
        var found = new TicketUsage(s_former);
        var transferred = new TicketUsage(Continue(s_former, Guid.NewGuid()) with { Revoked = true });
        var before = TicketBeforeImport.Create(ImportAction.Transfer, found, transferred.Ticket);
        var next = Continue(transferred.Ticket, isFormerHolder ? s_former.HolderId : Guid.NewGuid());

        var outcome = UndoRules.DecideChanged(
            found with
            {
                BeforeImport = before,
            },
            transferred,
            new(next with { Revoked = isRevoked })
        );

        Assert.Equal(expected, outcome);

        static CertificateInfo Continue(CertificateInfo ticket, Guid holder) =>
            ReplacementRules.Replace(ticket, Guid.NewGuid()) with
            {
                Lineage = TicketLineage.After(ticket, holder),
            };
    }

    [Fact]
    public void StoredUsage_OfAQueuedEmail_HasNoAddress_EvenIfTheLastReleaseStoredOne()
    {
        var stored = ColumnTypes.ToJson(new TicketUsage(s_former, MailId: "code-1>ada@example.org"));
        var ofLastRelease = stored.Replace("code-1", "code-1>ada@example.org", StringComparison.Ordinal);

        Assert.DoesNotContain("ada@example.org", stored, StringComparison.Ordinal);
        Assert.Equal("code-1", ColumnTypes.FromJson<TicketUsage>(ofLastRelease).MailId);
    }

    [Fact]
    public void DecideAdded_MailedTicket_IsKept() =>
        Assert.Equal(UndoOutcome.Mailed, UndoRules.DecideAdded(new(s_former, MailId: "mail")));
}
