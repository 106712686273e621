namespace Actors.Printing.Tests.Stores;

public abstract class MemberImportConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private MemberImportStore Imports => Storage.GetService<MemberImportStore>();

    private MemberDirectory Members => Storage.GetService<MemberDirectory>();

    private QuotaStore Quotas => Storage.GetService<QuotaStore>();

    private MemberDataStore Data => Storage.GetService<MemberDataStore>();

    private DateTimeOffset Now => Storage.Clock.GetUtcNow();

    [Fact]
    public async Task Plan_KnownNumberWithAnotherSurname_NamesTheAnswerThatAcceptsIt()
    {
        var imports = Storage.GetService<MemberImportStore>();
        await imports.ImportAsync("AUBRY;901;902");

        var plan = await imports.PlanAsync("BLANC;901;902");

        Assert.Contains("“The same person”", $"{Assert.Single(plan.Rows).Problem}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("NEW;777777;")]
    [InlineData("VELD;400;5400 VELD;0450;5451")]
    [InlineData("AUBRY;90412;")]
    [InlineData("AUBRI;9041;")]
    [InlineData("AUBRY;;90421")]
    [InlineData("BLANC;204511;")]
    [InlineData("VELD;480.0;")]
    [InlineData("STRANGER;499;")]
    [InlineData("VELD;1;5001 VELD;2;5002")]
    public async Task Plan_OfAFewRows_LoadsFewMembers_AndIsThatOfAll(string rows)
    {
        var list = $"{MemberLists.CreateRows(1_000, number => 5_000 + number)} AUBRY;90421;";
        await Imports.ImportAsync($"{list} GONE;31111; LEFT;32222;");
        await Imports.ImportAsync(list, "absent:block");
        await Members.AddAsync(new("BLANC", "204511.0", StudentNumber: null), Cancellation);
        await UploadAsync((await Members.ListAllAsync(Cancellation))[700]);
        var table = MemberLists.CreateTable(rows);

        var few = await Imports.LoadKnownAsync(table, Cancellation);

        Assert.InRange(few.Members.Count, 1, 300);
        Assert.Equal(Describe(await Imports.LoadKnownAsync(Cancellation)), Describe(few));

        List<string> Describe(KnownMembers known)
        {
            var plan = MemberLists.Plan(table, known);
            return
            [
                .. plan.Rows.Select(row => $"{row.Outcome} {row.Problem} {string.Join(' ', row.Warnings)}"),
                .. plan.Questions.Select(asked => $"{asked.Id} {asked.Count} {asked.Text} {asked.Suggestion}"),
                .. plan.Changes.Select(change => $"{change.Member} {change.Old} {change.New} {change.NewTerms}"),
            ];
        }
    }

    [Fact]
    public async Task Import_OfAFewRows_ThatBlocksTheAbsent_ReachesAllMembers()
    {
        await Imports.ImportAsync(MemberLists.CreateRows(300, number => 5_000 + number));

        var plan = await Imports.PlanAsync("VELD;1;5001", "absent:block");

        Assert.Equal(299, plan.BlockedWithoutRow);
    }

    [Fact]
    public async Task Import_WithNumbersThatASpreadsheetFormatted_AddsNoTwin()
    {
        await Imports.ImportAsync("AUBRY;10041; BLANC;10042;7001 CARON;10.043;", "digits-2:keep");

        await Imports.ImportAsync("AUBRY;10041.0; BLANC;10,042;7.001 CARON;10.043; DURAND;10044.0;");

        Assert.Equal("AUBRY;10041;; BLANC;10042;7001; CARON;10.043;; DURAND;10044;;", await DescribeAsync());
    }

    [Theory]
    [InlineData("surname:other", 1)]
    [InlineData("surname:same", null)]
    public async Task Plan_KnownNumberWithAnotherSurname_AsksAboutItsMemberUnlessTheSamePerson(
        string answer,
        int? absent
    )
    {
        await Imports.ImportAsync("AUBRY;1; CARON;3;");

        var plan = await Imports.PlanAsync("BLANC;1; CARON;3;", answer);

        Assert.Equal(absent, plan.Questions.SingleOrDefault(question => question.Id == "absent")?.Count);
    }

    [Theory]
    [InlineData("absent:keep", "unused:keep", 0)]
    [InlineData("absent:block", "unused:keep", 2)]
    [InlineData("absent:block", "unused:remove", 1)]
    public async Task Plan_WithAbsentMembers_CountsThoseThatItBlocks(string absent, string unused, int expected)
    {
        await Imports.ImportAsync("AUBRY;1; BLANC;2; CARON;3; DURAND;4;");
        var stored = await Members.ListAllAsync(Cancellation);
        await Quotas.SetLimitAsync(stored[0].Id, new(Monthly: 0), Cancellation);
        await UploadAsync(stored[1]);

        var plan = await Imports.PlanAsync("DURAND;4;", absent, unused);

        Assert.Equal(expected, plan.BlockedWithoutRow);
    }

    [Theory]
    [InlineData("ZOLA;9; WEBER;;19", "absent:keep", "AUBRY;1;11;5 BLANC;2;12;0 AUBRY;;13; ZOLA;9;; WEBER;;19;")]
    [InlineData("AUBREY;1;19", "surname:same", "AUBREY;1;19;5 BLANC;2;12;0 AUBRY;;13;")]
    [InlineData("AUBRY;1;12 BLANC;2;11", "blocked:unblock", "AUBRY;1;12;5 BLANC;2;11; AUBRY;;13;")]
    [InlineData("ZOLA;9;11 AUBRY;1;", "absent:keep", "AUBRY;1;;5 BLANC;2;12;0 AUBRY;;13; ZOLA;9;11;")]
    [InlineData("AUBRY;1;13", "absent:keep", "AUBRY;1;13;5 BLANC;2;12;0")]
    [InlineData("BLANC;2;12", "absent:block", "AUBRY;1;11;0 BLANC;2;12;0 AUBRY;;13;0")]
    [InlineData("BLANC;2;12", "unused:remove", "BLANC;2;12;0")]
    public async Task Undo_AfterEachKindOfChange_RestoresEveryValueAndId(string rows, string answer, string expected)
    {
        await Imports.ImportAsync("AUBRY;1;11 BLANC;2;12 AUBRY;;13");
        var before = await Members.ListAllAsync(Cancellation);
        await Quotas.SetLimitAsync(before[0].Id, new(Monthly: 5), Cancellation);
        await Quotas.SetLimitAsync(before[1].Id, new(Monthly: 0), Cancellation);

        var import = await Imports.ImportAsync(rows, answer);
        Assert.Equal(expected, await DescribeAsync());
        Assert.Empty((await Imports.PlanAsync(rows, answer)).Changes);
        await UndoAsync(import);

        Assert.Equal("AUBRY;1;11;5 BLANC;2;12;0 AUBRY;;13;", await DescribeAsync());
        Assert.Equal(before, await Members.ListAllAsync(Cancellation));
        Assert.Empty(await Imports.ListUndoableUnitsAsync(import, Cancellation));
    }

    [Fact]
    public async Task Undo_WithDailyLimits_RestoresThatOfARemovedMember_AndKeepsAnAddedMemberWhoGotOne()
    {
        await Imports.ImportAsync("AUBRY;1;11 BLANC;2;12");
        var removed = (await Members.ListAllAsync(Cancellation))[0].Id;
        await Quotas.SetLimitAsync(removed, new(Monthly: 5, Daily: 2), Cancellation);
        var import = await Imports.ImportAsync("BLANC;2;12 CARON;3;", "unused:remove");
        var added = (await Members.ListAllAsync(Cancellation))[1].Id;
        await Quotas.SetLimitAsync(added, new(Monthly: null, Daily: 3), Cancellation);
        Assert.Null(await Data.FindLimitAsync(removed, Cancellation));
        Assert.Contains(await Data.ListImportedValuesAsync(removed, Cancellation), row => row.DailySheets == 2);

        await UndoAsync(import);

        Assert.Equal(new(Monthly: 5, Daily: 2), await Data.FindLimitAsync(removed, Cancellation));
        Assert.Equal(new(Monthly: null, Daily: 3), await Data.FindLimitAsync(added, Cancellation));
    }

    [Fact]
    public async Task Undo_AfterLaterEditsAndUse_KeepsThoseMembersAndSaysSoFirst()
    {
        await Imports.ImportAsync("AUBRY;1;11 BLANC;2;12 CARON;3;");
        var import = await Imports.ImportAsync("AUBRY;1;12 BLANC;2;11 DURAND;4; EVEN;5; FAURE;6;", "unused:remove");
        var stored = await Members.ListAllAsync(Cancellation);
        await Members.UpdateAsync(stored[0], new("AUBREY", "1", "12"), Cancellation);
        await Members.AddAsync(new("ZOLA", "03", null), Cancellation);
        await UploadAsync(stored[2]);
        await Quotas.SetLimitAsync(stored[3].Id, new(Monthly: 7), Cancellation);

        Assert.Equal(new(import, Now, Count: 1, KeptCount: 5), Assert.Single(await Imports.ListAsync(Cancellation)));
        string[] kept = ["AUBREY · 1", "BLANC · 2", "CARON · 3", "DURAND · 4", "EVEN · 5"];
        Assert.Equal(kept, await Imports.ListKeptAsync(import, Cancellation));
        await UndoAsync(import);

        Assert.Equal(kept, await Imports.ListKeptAsync(import, Cancellation));
        Assert.Equal("AUBREY;1;12; BLANC;2;11; DURAND;4;; EVEN;5;;7 ZOLA;03;;", await DescribeAsync());
    }

    [Fact]
    public async Task Undo_AfterTheSameValuesWereSavedAgain_KeepsThoseMembers()
    {
        await Imports.ImportAsync("AUBRY;1; BLANC;2; CARON;3; DURAND;4;");
        var import = await Imports.ImportAsync("AUBRY;1;11 BLANC;2;12 CARON;3;13", "absent:block");
        var stored = await Members.ListAllAsync(Cancellation);
        await Members.UpdateAsync(stored[0], new("AUBRY", "1", "11"), Cancellation);
        await Members.AddOrReplaceAsync([new("BLANC", "2", "12")], TimeZoneInfo.Utc, Cancellation);
        await Quotas.SetLimitAsync(stored[3].Id, new(Monthly: 0), Cancellation);

        await UndoAsync(import);

        Assert.Equal("AUBRY;1;11; BLANC;2;12; CARON;3;; DURAND;4;;0", await DescribeAsync());
    }

    [Theory]
    [InlineData("AUBRY;1;11", "AUBRY;1;12", "AUBRY;1;11")]
    [InlineData("AUBRY;1;11", "AUBRY;1;11 BLANC;2;", "AUBRY;1;11 CARON;3;")]
    [InlineData("BLANC;2;", "AUBRY;1;", "CARON;3;")]
    public async Task Undo_AfterLaterImportsWithTheSameResult_WaitsForTheirUndo(
        string first,
        string second,
        string third
    )
    {
        await Imports.ImportAsync("AUBRY;1;");
        var imports = new Stack<Guid>();
        foreach (var rows in (string[])[first, second, third])
        {
            imports.Push(await Imports.ImportAsync(rows, "unused:remove"));
        }

        var latest = await DescribeAsync();
        await UndoAsync(imports.Last());
        Assert.Equal(latest, await DescribeAsync());

        foreach (var import in imports)
        {
            await UndoAsync(import);
        }

        Assert.Equal("AUBRY;1;;", await DescribeAsync());
    }

    [Fact]
    public async Task Undo_AfterARepeatAndAFileThatLeavesTheBlock_TakesBothChangesBack()
    {
        await Imports.ImportAsync("AUBRY;1;");
        var import = await Imports.ImportAsync("BLANC;2;", "absent:block");
        await Imports.ImportAsync("BLANC;2;");
        await Imports.ImportAsync("CARON;3;");

        await UndoAsync(import);

        Assert.Equal("AUBRY;1;; CARON;3;;", await DescribeAsync());
    }

    [Theory]
    [InlineData(false, "AUBRY;1;;5 BLANC;2;;")]
    [InlineData(true, "AUBRY;1;;0 BLANC;2;;")]
    public async Task Import_OfAMemberWhomAnImportBlocked_GivesHerLimitBackUnlessStaffConfirmedTheBlock(
        bool isConfirmed,
        string expected
    )
    {
        await Imports.ImportAsync("AUBRY;1; BLANC;2;");
        var member = (await Members.ListAllAsync(Cancellation))[0].Id;
        await Quotas.SetLimitAsync(member, new(Monthly: 5), Cancellation);
        await Imports.ImportAsync("BLANC;2;", "absent:block");
        if (isConfirmed)
        {
            await Quotas.SetLimitAsync(member, new(Monthly: 0), Cancellation);
        }

        var plan = await Imports.PlanAsync("AUBRY;1; BLANC;2;");
        await Imports.ImportAsync("AUBRY;1; BLANC;2;");

        Assert.Equal(expected, await DescribeAsync());
        Assert.Equal(isConfirmed, plan.Questions.Any(question => question.Id == "blocked"));
    }

    [Theory]
    [InlineData("AUBRY;1; BLANC;2;", "absent:keep", "AUBRY;1;; BLANC;2;12;")]
    [InlineData("AUBRY;1; BLANC;2;", "emptiedNumber:clear", "AUBRY;1;; BLANC;2;;")]
    [InlineData("AUBRY;1;12 BLANC;2;", "absent:keep", "AUBRY;1;12; BLANC;2;;")]
    public async Task Import_WithEmptiedNumbers_ClearsItsOwnAndAsksAboutStaffs(
        string rows,
        string answer,
        string expected
    )
    {
        await Imports.ImportAsync("AUBRY;1;11 BLANC;2;");
        var stored = await Members.ListAllAsync(Cancellation);
        await Members.UpdateAsync(stored[0], new("AUBRY", "1", "11"), Cancellation);
        await Members.UpdateAsync(stored[1], new("BLANC", "2", "12"), Cancellation);

        await Imports.ImportAsync(rows, answer);

        Assert.Equal(expected, await DescribeAsync());
    }

    [Fact]
    public async Task SaveAndUndo_OfANewSurname_KeepThePersonalPrinterWorking()
    {
        var printers = Storage.GetService<PrinterStore>();
        var member = (await Members.AddAsync(new("AUBRY", "1", null), Cancellation))!.Value;
        await printers.AddAsync(new PersonalPrinter("key", member, "AUBRY", "en", Mail: null), Cancellation);

        var import = await Imports.ImportAsync("BLANC;1;", "surname:same");
        Assert.Equal("BLANC", Assert.Single(await printers.ListAsync([member], Cancellation)).Surname);
        await UndoAsync(import);

        Assert.Equal("AUBRY", Assert.Single(await printers.ListAsync([member], Cancellation)).Surname);
    }

    [Fact]
    public async Task Save_TheRestOfAnInterruptedImport_ContinuesThatImport()
    {
        const int Total = BulkWriteSize.Small + 20;
        var id = Guid.NewGuid();
        var rows = MemberLists.CreateRows(Total, number => number);
        var plan = await Imports.PlanAsync(rows);
        await Assert.ThrowsAsync<BulkWriteInterruptedException>(() =>
            Imports.SaveAsync(id, plan, _ => throw new TimeoutException(), Cancellation)
        );
        Assert.True(Assert.Single(await Imports.ListAsync(Cancellation)).IsUnfinished);
        var otherRows = Enumerable.Range(901, 20).Select(number => $"KERN;{number};{number}");
        var otherFile = await Imports.PlanAsync(string.Join(' ', otherRows));
        Assert.Null(await Imports.FindInterruptedAsync(otherFile, Cancellation));

        var rest = await Imports.PlanAsync(rows);
        Assert.Equal(id, await Imports.FindInterruptedAsync(rest, Cancellation));
        Assert.True(await Imports.SaveAsync(id, rest, _ => { }, Cancellation));

        var import = Assert.Single(await Imports.ListAsync(Cancellation));
        Assert.Equal((Total, 0L, false), ((int)import.Count, import.KeptCount, import.IsUnfinished));
        Assert.Equal(Total, (await Imports.ListUndoableUnitsAsync(id, Cancellation)).Distinct().Count());
    }

    [Fact]
    public async Task Save_InterruptedAfterABatch_SaysSoAndIsResumedByTheSameFile()
    {
        const int Total = BulkWriteSize.Small + 20;
        await Imports.ImportAsync(MemberLists.CreateRows(Total, number => number));

        // Members swap numbers with those at the other end of the file.
        var rows = MemberLists.CreateRows(Total, number => Total + 1 - number);
        var plan = await Imports.PlanAsync(rows);
        await Assert.ThrowsAsync<IOException>(() =>
            Imports.SaveAsync(Guid.NewGuid(), plan, _ => throw new IOException("Interrupted."), Cancellation)
        );
        Assert.Equal(new(Now, BulkWriteSize.Small, Total), await Imports.FindUnfinishedAsync(Cancellation));
        var rest = await Imports.ImportAsync(rows);

        Assert.Equal(20, (await Imports.ListUndoableUnitsAsync(rest, Cancellation)).Length);
        Assert.Empty((await Imports.PlanAsync(rows)).Changes);
        Assert.Null(await Imports.FindUnfinishedAsync(Cancellation));
    }

    [Theory]
    [InlineData("AUBRY;1;11 CARON;3;")]
    [InlineData("BLANC;2; CARON;3;")]
    public async Task Save_AfterAMemberWasEditedOrANumberTaken_WritesNothingOfTheBatch(string rows)
    {
        await Imports.ImportAsync("AUBRY;1;");
        var plan = await Imports.PlanAsync(rows);
        await Members.AddOrReplaceAsync(
            [new("AUBREY", "1", null), new("ZOLA", "2", null)],
            TimeZoneInfo.Utc,
            Cancellation
        );

        Assert.False(await Imports.SaveAsync(Guid.NewGuid(), plan, _ => { }, Cancellation));

        Assert.Equal("AUBREY;1;; ZOLA;2;;", await DescribeAsync());
    }

    [Fact]
    public async Task Save_WithRemovals_KeepsMembersWithAFileOrAPrint_AndTheirLimits()
    {
        await Imports.ImportAsync("AUBRY;1; BLANC;2; CARON;3; DURAND;4;");
        await Imports.ImportAsync("DURAND;4;", "absent:block");
        var stored = await Members.ListAllAsync(Cancellation);
        var outdated = await Imports.PlanAsync("DURAND;4;", "unused:remove");
        await UploadAsync(stored[1]);
        await Storage.GetService<PrintLedger>().AddPrintedAsync(stored[2].Id, "hall", Now, sheets: 3);

        Assert.False(await Imports.SaveAsync(Guid.NewGuid(), outdated, _ => { }, Cancellation));
        await Imports.ImportAsync("DURAND;4;", "unused:remove");

        Assert.Equal("BLANC;2;;0 CARON;3;;0 DURAND;4;;", await DescribeAsync());
        Assert.Null(await Data.FindLimitAsync(stored[0].Id, Cancellation));
    }

    [Fact]
    public async Task Erasure_OfMembersWhomAnImportRemoved_CannotBeUndone()
    {
        await Members.AddOrReplaceAsync(
            [new("AUBRY", "1", null), new("BLANC", "2", null), new("CARON", "3", null)],
            TimeZoneInfo.Utc,
            Cancellation
        );
        var stored = await Members.ListAllAsync(Cancellation);
        var import = await Imports.ImportAsync("ZOLA;9;", "unused:remove");
        Assert.Equal(stored, (await Data.ListReplacedIdentitiesAsync(Cancellation)).OrderBy(member => member.Id));
        Assert.Equal("AUBRY", Assert.Single(await Data.ListImportedValuesAsync(stored[0].Id, Cancellation)).Surname);

        await Members.DeleteAsync(stored[0].Id, Cancellation);
        var underNewId = await Members.AddAsync(new("BLANC", "2", null), Cancellation);
        await Members.DeleteAsync(underNewId!.Value, Cancellation);
        await UndoAsync(import);

        Assert.Equal("CARON;3;;", await DescribeAsync());
        Assert.Empty(await Data.ListReplacedIdentitiesAsync(Cancellation));
    }

    [Fact]
    public async Task Retention_DeletesOldJournals_AndSparesTheMembersOfARecentFile()
    {
        await Imports.ImportAsync("AUBRY;1; BLANC;2;");
        var stored = await Members.ListAllAsync(Cancellation);
        Storage.Clock.Advance(TimeSpan.FromDays(8));
        var recent = await Imports.ImportAsync("AUBRY;1;", "absent:block");

        await Imports.DeleteOldAsync(Now, Cancellation);

        Assert.Equal(recent, Assert.Single(await Imports.ListAsync(Cancellation)).Id);
        Assert.Empty(await Data.ListImportedValuesAsync(stored[0].Id, Cancellation));
        Assert.Equal(stored[1].Id, Assert.Single(await Members.DeleteInactiveAsync(Now, 10, Cancellation)));
    }

    private async Task UploadAsync(PrintOwner member) =>
        await Storage.GetService<FileExpiryStore>().AddNewAsync("AB12CD", Now.AddDays(1), member.Id, Cancellation);

    private async Task UndoAsync(Guid import) =>
        Assert.True(await Imports.UndoAsync(import, first: 0, last: int.MaxValue, Cancellation));

    /// <summary>Lists the members like the rows of a file, each followed by their own limit.</summary>
    private async Task<string> DescribeAsync()
    {
        var known = await Imports.LoadKnownAsync(Cancellation);
        var rows = known.Members.Select(member =>
        {
            var limit = known.GetTerms(member.Id).Values.Monthly;
            return $"{member.Surname};{member.UnionNumber};{member.StudentNumber};{limit}";
        });
        return string.Join(' ', rows);
    }
}
