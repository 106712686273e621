using Actors.Api.StaffConsole.Components;
using BarChart = Actors.Api.StaffConsole.Components.BarChart;

namespace Actors.Platform.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class ComponentTests(ConsoleHost host)
{
    private readonly List<string> _rows = [.. Enumerable.Range(10, 21).Select(number => $"row {number}")];
    private bool _isLoadFailing;
    private TaskCompletionSource? _loadGate;

    [Fact]
    public async Task ActionButton_WithAConfirmationPrompt_RunsOnlyAfterConfirmation()
    {
        var calls = 0;
        await using var page = await host.RenderAsync<ActionButton>(button =>
            button
                .Add(x => x.Label, "Delete")
                .Add(x => x.Confirm, "Really?")
                .Add(x => x.Done, "Deleted.")
                .Add(x => x.OnClick, new Action(() => calls++))
        );

        await page.ClickAsync("Delete");
        await page.ClickAsync("Go back");
        Assert.Equal(0, calls);

        await page.ClickAndConfirmAsync("Delete", "Really?");
        Assert.Equal(1, calls);
        Assert.Empty(page.GetTexts("dialog"));
        Assert.Equal(["Deleted."], page.GetTexts("#notice .good span"));
    }

    [Fact]
    public async Task ActionButton_ClickedWhileBusy_ActsOnce()
    {
        var calls = 0;
        var release = new TaskCompletionSource();
        await using var page = await host.RenderAsync<ActionButton>(button =>
            button.Add(x => x.Label, "Send").Add(x => x.OnClick, new Func<Task>(SendAsync))
        );

        var first = page.ClickAsync("Send");
        await page.WaitUntilAsync(() => page.GetTexts("[aria-disabled]") is ["Send"]);
        await page.ClickAsync("Send");
        release.SetResult();
        await first;

        Assert.Equal(1, calls);

        Task SendAsync()
        {
            calls++;
            return release.Task.WaitAsync(Poll.Timeout, TestContext.Current.CancellationToken);
        }
    }

    [Theory]
    [InlineData(typeof(OperationCanceledException), "could not confirm whether this was done.")]
    [InlineData(typeof(InvalidOperationException), "has the cause, under the reference")]
    [InlineData(typeof(OutOfMemoryException), "The server ran out of memory.")]
    public async Task FormDialog_WhenItsActionThrows_StaysOpenAndHidesTheException(Type exception, string message)
    {
        await using var page = await host.RenderAsync<FormDialog>(dialog =>
            dialog
                .Add(x => x.Label, "Edit")
                .Add(x => x.Done, "Saved.")
                .Add(
                    x => x.OnSubmit,
                    () => Task.FromException((Exception)Activator.CreateInstance(exception, "internal detail")!)
                )
        );

        await page.ClickAsync("Edit");
        await page.SubmitExpectingErrorAsync(message);

        Assert.False(page.ShowsText("internal detail"));
        Assert.Empty(page.GetTexts("#notice p"));
    }

    [Theory]
    [InlineData("12", 12)]
    [InlineData("1e3", 1000)]
    [InlineData("10.0", 10)]
    [InlineData("", null)]
    public async Task NumberField_WithBrowserInput_ParsesTheValue(string typed, int? expected)
    {
        int? value = -1;
        await using var page = await host.RenderAsync<Field<int?>>(field =>
            field
                .Add(x => x.Label, "Limit")
                .Add(
                    x => x.ValueChanged,
                    changed =>
                    {
                        value = changed;
                    }
                )
        );

        await page.FillAsync("Limit", typed);

        Assert.Equal(expected, value);
        Assert.Equal("number", page.FindField("Limit").GetAttribute("type"));
    }

    [Fact]
    public async Task DataTable_SupportsPagingSortingAndSearching()
    {
        await using var page = await RenderTableAsync();
        page.ShouldShow("1–20 of 21");

        await page.ClickAsync("Next");
        Assert.Equal(["row 30"], page.GetTexts("tbody tr"));

        await page.ClickAsync("Name");
        await page.ClickAsync("Name");
        page.ShouldShow("1–20 of 21");
        Assert.Equal("row 30", page.GetTexts("tbody tr")[0]);

        await page.FillAsync("Search", "17");
        Assert.Equal(["row 17"], page.GetTexts("tbody tr"));
        await page.FillAsync("Search", "other");
        page.ShouldShow("Nothing matches.");
    }

    [Fact]
    public async Task DataTable_WhenItsRowsDisappear_GoesBackAPageAndThenShowsItsEmptyText()
    {
        await using var page = await RenderTableAsync();
        await page.ClickAsync("Next");

        _rows.Remove("row 30");
        await page.RefreshAsync();
        Assert.Equal(_rows, page.GetTexts("tbody tr"));

        _rows.Clear();
        await page.RefreshAsync();
        page.ShouldShow("No rows yet.");
    }

    [Fact]
    public async Task DataTable_WhenLoadingFails_KeepsItsRowsOnlyForTheSameQuery()
    {
        await using var page = await RenderTableAsync();

        _isLoadFailing = true;
        await page.RefreshAsync();
        Assert.Equal(_rows.Take(20), page.GetTexts("tbody tr"));

        await page.FillAsync("Search", "17");
        Assert.Empty(page.GetTexts("tbody tr"));
        Assert.False(page.ShowsText("Nothing matches."));

        _isLoadFailing = false;
        await page.RefreshAsync();
        Assert.Equal(["row 17"], page.GetTexts("tbody tr"));
    }

    [Fact]
    public async Task DataTable_WithATickedRow_KeepsItAcrossPagesButNotAcrossSearches()
    {
        var selection = new RowSelection();
        await using var page = await RenderTableAsync(selection);
        await page.TickRowAsync("Select row 10");

        await page.ClickAsync("Next");
        Assert.Equal(1, selection.Count);

        await page.FillAsync("Search", "17");
        Assert.Equal(0, selection.Count);
    }

    [Fact]
    public async Task DataTable_WithARowTickedWhileAnotherFilterLoads_DropsTheTick()
    {
        var selection = new RowSelection();
        var release = new TaskCompletionSource();
        await using var page = await RenderTableAsync(selection);
        await page.TickRowAsync("Select row 10");

        page.SetParameters<DataTable<string>>(table => table.Add(x => x.Filter, "other"));
        await page.WaitUntilAsync(() => page.GetTexts("[aria-busy]").Length == 0);
        Assert.Equal(0, selection.Count);

        _loadGate = release;
        page.SetParameters<DataTable<string>>(table => table.Add(x => x.Filter, "slow"));
        var tick = page.TickRowAsync("Select row 11");
        await page.WaitUntilAsync(() => selection.Count == 1);
        Assert.Empty(page.GetTexts(".bulk"));
        release.SetResult();
        await tick;

        Assert.Equal(0, selection.Count);
    }

    [Fact]
    public async Task BarChart_WithAZeroValue_DrawsNoBarForIt()
    {
        IReadOnlyList<(string Name, long Value)> bars = [("Mon", 1_200), ("Tue", 0), ("Wed", 3)];
        await using var page = await host.RenderAsync<BarChart>(chart =>
            chart.Add(x => x.Label, "Entries").Add(x => x.Bars, bars)
        );

        Assert.Equal(["Mon: 1,200", "Wed: 3"], page.GetTexts("g:has(rect) > title"));
        Assert.Equal(["0", "300", "600", "900", "1,200"], page.GetTexts(".y-axis"));
        Assert.Equal(["1,200"], page.GetTexts(".value"));
    }

    private async Task<ListPage<string>> LoadRowsAsync(ListQuery query)
    {
        if (_loadGate is { } gate)
        {
            await gate.Task.WaitAsync(Poll.Timeout, TestContext.Current.CancellationToken);
        }

        return _isLoadFailing ? throw new TimeoutException() : _rows.Page(query, row => row, ("name", row => row));
    }

    private Task<ConsolePage> RenderTableAsync(RowSelection? selection = null) =>
        host.RenderAsync<DataTable<string>>(table =>
            table
                .Add(x => x.Label, "Rows")
                .Add(x => x.Search, "Name")
                .Add(x => x.Empty, "No rows yet.")
                .Add(x => x.Key, row => row)
                .Add(x => x.Load, LoadRowsAsync)
                .Add(x => x.Selection, selection)
                .Add<Column<string>>(
                    x => x.Columns,
                    column =>
                        column.Add(x => x.Title, "Name").Add(x => x.Sort, "name").Add(x => x.ChildContent, row => row)
                )
        );
}
