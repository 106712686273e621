using Actors.Importing;

namespace Actors.Platform.Tests.Stores;

public abstract class ImportMemoryConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string List = "Name;Group;Day\nAda;Choir;03/04/2027\nBob;Staff;03/04/2027\nCy;Staff;03/04/2027";

    private readonly ImportTarget _gala = new("attendees", "gala");
    private readonly ImportTarget _fair = new("attendees", "fair");
    private readonly ImportField[] _fields =
    [
        new("name", LocalizableTexts.Verbatim("Name"), "name") { Content = FieldContent.Name },
        new("day", LocalizableTexts.Verbatim("Day"), "day", IsDate: true),
        new("status", LocalizableTexts.Verbatim("Status"), "status") { IsStatus = true },
    ];

    private ImportMemory Memory => Storage.GetService<ImportMemory>();

    [Fact]
    public async Task Recall_InAnotherCampaign_OffersOnlyTheColumnsAndOnlyWithAccess()
    {
        await RememberAsync(
            Read(List) with
            {
                MetadataColumns = [2],
                LeftOut = new(2, ["Staff"]),
                Dates = DateOrder.DayFirst,
            }
        );

        var recalled = await RecallAsync(_fair, List);

        Assert.Equal([2], recalled!.MetadataColumns);
        Assert.Null(recalled.LeftOut);
        Assert.Equal(DateOrder.Unknown, recalled.Dates);
        Assert.Null((await Memory.LoadAsync(_fair, _ => false, Cancellation)).Recall(Read(List)));
        Assert.Null(await RecallAsync(new ImportTarget("members"), List));
    }

    [Fact]
    public async Task Recall_InAnotherCampaign_NeverDropsTheStatus()
    {
        const string Orders = "Name;Status\nAda;Paid";
        await RememberAsync(Read(Orders).WithUse(column: 2, [], isKept: true));

        Assert.NotNull(await RecallAsync(_gala, Orders));
        Assert.Null(await RecallAsync(_fair, Orders));
    }

    [Fact]
    public async Task Recall_DateOrder_YieldsToTheOrderThatTheFileShows()
    {
        await RememberAsync(Read(List) with { Dates = DateOrder.DayFirst });

        Assert.Equal(DateOrder.DayFirst, (await RecallAsync(_gala, List))!.Dates);
        Assert.Null(await RecallAsync(_gala, $"{List}\nDi;Staff;04/30/2027"));
    }

    [Fact]
    public async Task Recall_AfterAFileWithoutTheLeftOutValue_StillLeavesItOut()
    {
        await RememberAsync(Read(List) with { LeftOut = new(2, ["Staff"]) });
        await RememberAsync((await RecallAsync(_gala, "Name;Group;Day\nAda;Choir;"))!);

        Assert.Equal("Staff", Assert.Single((await RecallAsync(_gala, List))!.LeftOut!.Values));
    }

    [Theory]
    [InlineData(1, "Ada")]
    [InlineData(2, "0601")]
    [InlineData(3, "0700")]
    public async Task Remember_LeftOutValueThatIdentifiesAPerson_IsReportedAsNotStored(int column, string value)
    {
        const string Phones = "Name;Phone;Note\nAda;0601;0700\nAda;0602\nAda;0603";
        await RememberAsync(Read(Phones) with { LeftOut = new(column, [value]) });

        var recalled = (await Memory.LoadAsync(_gala, _ => true, Cancellation)).Recall(Read(Phones));

        Assert.Empty(recalled!.Table.LeftOut!.Values);
        Assert.True(recalled.LacksLeftOutValues);
    }

    [Fact]
    public async Task Forget_TheLatestImport_ReturnsToTheChoicesBeforeIt()
    {
        await RememberAsync(Read(List) with { MetadataColumns = [2] });
        var latest = await RememberAsync(Read(List));
        Assert.Null(await RecallAsync(_gala, List));

        await Memory.ForgetAsync(_gala, latest);

        Assert.Equal([2], (await RecallAsync(_gala, List))!.MetadataColumns);
    }

    [Fact]
    public async Task Recall_StoredChoicesWithoutOptionalMembers_AppliesThem()
    {
        const string Choices = """
            [{"Id":"0b0c9a52-6f0e-4d53-9c57-3a1f5d2e8b41","Headers":["header-eaa5893227","header-19dcd0dd3a"],
              "Columns":[{"Field":"name","Detected":1,"Chosen":2}],"Kept":[1],"Answers":{"column-1":"ignore"}}]
            """;
        await RememberAsync(Read(List));
        await Storage
            .GetService<Tables>()
            .WriteAsync("UPDATE import_choices SET choices = @Choices", new { Choices }, Cancellation);

        var recalled = await RecallAsync(_gala, "Name;Group\nAda;Choir");

        Assert.Equal(2, recalled!.Columns[_fields[0]]);
        Assert.Equal([1], recalled.MetadataColumns);
        Assert.Equal("ignore", recalled.Answers["column-1"]);
    }

    private ImportTable Read(string text)
    {
        var rows = text.Split('\n').Select((line, index) => new SheetRow(index + 1, [.. line.Split(';')]));
        return ImportTable.FromBestSheet([new Sheet("list", [.. rows])], _fields, headerLine: 1);
    }

    private async Task<Guid> RememberAsync(ImportTable table)
    {
        var id = Guid.NewGuid();
        await Memory.RememberAsync(_gala, id, table, []);
        return id;
    }

    private async Task<ImportTable?> RecallAsync(ImportTarget target, string text) =>
        (await Memory.LoadAsync(target, _ => true, Cancellation)).Recall(Read(text))?.Table;
}
