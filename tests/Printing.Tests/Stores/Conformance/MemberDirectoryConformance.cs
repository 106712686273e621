namespace Actors.Printing.Tests.Stores;

public abstract class MemberDirectoryConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private MemberDirectory Members => Storage.GetService<MemberDirectory>();

    [Fact]
    public async Task IsEmpty_AfterTheFirstRealMember_ReturnsFalse()
    {
        Assert.True(await Members.IsEmptyAsync(Cancellation));
        await Members.AddAsync(new("SAMPLE", SampleIds.Create(Guid.NewGuid()), null), Cancellation);
        Assert.True(await Members.IsEmptyAsync(Cancellation));

        await Members.AddAsync(new("VELD", "1", null), Cancellation);

        Assert.False(await Members.IsEmptyAsync(Cancellation));
    }

    [Fact]
    public async Task Search_FindsAddedAndImportedMembers()
    {
        await Members.AddAsync(new("LEFÈVRE", "10 150", null), Cancellation);
        await Members.AddOrReplaceAsync([new("LE FEVRE", "2", null)], TimeZoneInfo.Utc, Cancellation);
        Assert.NotNull(await Members.AddAsync(new("ALEFEVRE", "3", "S-3"), Cancellation));
        Assert.Null(await Members.AddAsync(new("OTHER", null, "S-3"), Cancellation));
        Assert.Null(await Members.AddAsync(new("LEFEVRE", "010150", null), Cancellation));

        Assert.Equal(
            ["3", "10 150", "2"],
            (await Members.SearchAsync(new("lefevre"), Cancellation)).Items.Select(member => member.UnionNumber)
        );
        Assert.Equal(
            "LEFÈVRE",
            Assert.Single((await Members.SearchAsync(new("0010150", Sort: "unionNumber"), Cancellation)).Items).Surname
        );
    }

    [Theory]
    [InlineData("0044", null)]
    [InlineData("4 4", null)]
    [InlineData("9", "S1")]
    public async Task AddAndUpdate_WithAnotherSpellingOfATakenNumber_AreRefused(string union, string? student)
    {
        await Members.AddAsync(new("ROY", "44", "S-1"), Cancellation);
        await Members.AddAsync(new("MARTIN", "45", null), Cancellation);
        var martin = (await Members.ListAllAsync(Cancellation))[1];

        Assert.Null(await Members.AddAsync(new("OTHER", union, student), Cancellation));
        Assert.False(await Members.UpdateAsync(martin, new("MARTIN", union, student), Cancellation));
        Assert.True(await Members.UpdateAsync(martin, new("BIHAN", "045", null), Cancellation));
        Assert.Equal(martin.Id, Assert.Single((await Members.SearchAsync(new("bihan"), Cancellation)).Items).Id);
    }

    [Fact]
    public async Task Find_BySurnameAndUnionOrStudentNumber_ReturnsTheMember()
    {
        await Members.AddOrReplaceAsync(
            [new("ИВАНОВ", "1015000", "S-1"), new("PETROV", null, "S-2")],
            TimeZoneInfo.Utc,
            Cancellation
        );
        Storage.Restart();

        var found = await Members.FindAsync("ИВАНОВ", "1015000", includeStudents: false, Cancellation);
        Assert.Equal(("ИВАНОВ", "1015000", "S-1"), (found!.Surname, found.UnionNumber, found.StudentNumber));
        Assert.Equal(found, await Members.FindAsync("ИВАНОВ", "S-1", includeStudents: false, Cancellation));
        Assert.Null(await Members.FindAsync("PETROV", "1015000", includeStudents: true, Cancellation));
        Assert.Null(await Members.FindAsync("PETROV", "S-2", includeStudents: false, Cancellation));
        Assert.Equal(
            "PETROV",
            (await Members.FindAsync("PETROV", "S-2", includeStudents: true, Cancellation))!.Surname
        );
    }

    [Fact]
    public async Task Find_NumberMatchesTwoMembers_PrefersTheUnionNumber()
    {
        await Members.AddOrReplaceAsync(
            [new("SAME", "U-1", "7"), new("SAME", "7", null)],
            TimeZoneInfo.Utc,
            Cancellation
        );

        Assert.Equal("7", (await Members.FindAsync("SAME", "7", includeStudents: true, Cancellation))!.UnionNumber);
    }

    [Fact]
    public async Task Replace_SameUnionOrStudentNumber_ReplacesTheMemberAndKeepsItsId()
    {
        await Members.AddOrReplaceAsync(
            [new("A", "1", null), new("B", null, "2"), new("C", "3", null)],
            TimeZoneInfo.Utc,
            Cancellation
        );
        var before = await ListByIdAsync();

        await Members.AddOrReplaceAsync([new("A", "1", "2"), new("NEW", "4", "5")], TimeZoneInfo.Utc, Cancellation);
        Storage.Restart();

        Assert.Empty(await Storage.GetService<MemberDataStore>().ListDeletedIdsAsync(Cancellation));

        var after = await ListByIdAsync();
        Assert.Equal(["A", "C", "NEW"], after.Select(member => member.Surname));
        Assert.Equal(before[0].Id, after[0].Id);
        Assert.DoesNotContain(before[1].Id, after.Select(member => member.Id));
        Assert.DoesNotContain(after[2].Id, before.Select(member => member.Id));
    }

    [Fact]
    public async Task Replace_StudentNumbersSwapped_KeepsEachMembersIdAndDeletesNobody()
    {
        await Members.AddOrReplaceAsync([new("A", "1", "S1"), new("B", "2", "S2")], TimeZoneInfo.Utc, Cancellation);
        var before = await ListByIdAsync();

        await Members.AddOrReplaceAsync([new("B", "2", "S1"), new("A", "1", "S2")], TimeZoneInfo.Utc, Cancellation);

        Assert.Equal(
            before.Select(member => (member.Id, member.Surname)),
            (await ListByIdAsync()).Select(member => (member.Id, member.Surname))
        );
    }

    [Fact]
    public async Task Replace_OneMemberWithTwo_KeepsBothWithUniqueNumbers()
    {
        await Members.AddOrReplaceAsync([new("OLD", "1", "2")], TimeZoneInfo.Utc, Cancellation);

        await Members.AddOrReplaceAsync([new("X", "1", null), new("Y", null, "2")], TimeZoneInfo.Utc, Cancellation);

        Assert.Equal(["X", "Y"], (await ListByIdAsync()).Select(member => member.Surname).Order());
    }

    [Fact]
    public async Task Replace_Concurrently_KeepsNumbersUnique()
    {
        await Task.WhenAll(
            Enumerable
                .Range(0, 20)
                .Select(i =>
                    Task.Run(
                        async () =>
                            await Members.AddOrReplaceAsync(
                                [
                                    .. Enumerable
                                        .Range(0, 50)
                                        .Select(j => new NewMember($"N{i}", $"{j}", $"s{(j + i) % 50}")),
                                ],
                                TimeZoneInfo.Utc,
                                Cancellation
                            ),
                        Cancellation
                    )
                )
        );

        var all = await ListByIdAsync();
        Assert.Equal(all.Length, all.Select(member => member.UnionNumber).Distinct().Count());
        Assert.Equal(all.Length, all.Select(member => member.StudentNumber).Distinct().Count());
        Assert.Contains(all.GroupBy(member => member.Surname), list => list.Count() == 50);
    }

    [Fact]
    public async Task Search_InPages_ReturnsEachMemberOnce()
    {
        await Members.AddOrReplaceAsync(
            [.. Enumerable.Range(0, 25).Select(i => new NewMember("M", $"{i}", null))],
            TimeZoneInfo.Utc,
            Cancellation
        );

        var seen = new List<long>();
        for (var offset = 0; offset < 25; offset += 10)
        {
            var page = await Members.SearchAsync(new(Offset: offset, Limit: 10), Cancellation);
            seen.AddRange(page.Items.Select(member => member.Id));
        }

        Assert.Equal(25, seen.Distinct().Count());
        Assert.Equal(25, seen.Count);
    }

    [Fact]
    public async Task Delete_ByNumber_RemovesThatMember()
    {
        await Members.AddOrReplaceAsync([new("A", "1", "S"), new("B", "2", null)], TimeZoneInfo.Utc, Cancellation);

        var id = Assert.Single(await Members.FindIdsByNumberAsync("S", Cancellation));

        Assert.True(await Members.DeleteAsync(id, Cancellation));
        Assert.False(await Members.DeleteAsync(id, Cancellation));
        Assert.Equal(["B"], (await ListByIdAsync()).Select(member => member.Surname));
    }

    private async Task<PrintOwner[]> ListByIdAsync()
    {
        var page = await Members.SearchAsync(new(Limit: 1_000), Cancellation);
        return [.. page.Items.OrderBy(member => member.Id)];
    }
}
