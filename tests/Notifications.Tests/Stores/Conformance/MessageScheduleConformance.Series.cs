using Actors.Api.Repeats;

namespace Actors.Notifications.Tests.Stores;

/// <summary>Tests what a series stores, and that an extension continues it.</summary>
public abstract partial class MessageScheduleConformance<THarness>
{
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Extend_AfterOneDateWasMovedEditedAndSkipped_ContinuesTheRuleAndTheText(int index)
    {
        var dates = await AddAsync(weeks: 3);
        await EditAsync(dates[index], version => new(version.Text with { Summary = "Easter" }, At(21, 18), At(22, 0)));
        await Schedule.TrySetSkippedAsync(dates[index].Reference, isSkipped: true, Cancellation);

        var added = await ExtendAsync(lastDay: 28);

        Assert.Equal([("Bin", At(21, 18)), ("Bin", At(28, 18))], added.Select(date => (date.Summary, date.Due)));
    }

    [Fact]
    public async Task Extend_AfterTheFollowingDatesWereChanged_ContinuesTheChange_WhichSparesExceptions()
    {
        var dates = await AddAsync(weeks: 3);
        await EditAsync(dates[2], version => new(version.Text with { Summary = "Easter" }, At(15, 18), At(16, 0)));
        Assert.Equal([At(15, 18)], (await Schedule.ListExceptionsAsync(dates[1].Reference, Cancellation)).ToList());

        await EditAsync(
            dates[1],
            version => new(version.Text with { Summary = "Grey" }, At(10, 19), ValidTo: null),
            includesFollowing: true
        );
        await ExtendAsync(lastDay: 24);

        dates = await ListAsync();
        Assert.Equal(["Bin", "Grey", "Easter", "Grey"], dates.Select(date => date.Summary));
        Assert.Equal([At(0, 18), At(10, 19), At(15, 19), At(24, 19)], dates.Select(date => date.Due));
        Assert.Equal([At(1, 0), null, null, null], dates.Select(date => date.ValidTo));
    }

    [Fact]
    public async Task Extend_AfterTheSeriesWasEnded_ResumesIt_UntilNoDateIsLeft()
    {
        var dates = await AddAsync(weeks: 4);
        await Schedule.EndSeriesAsync(Series, dates[2].Due, Cancellation);

        Assert.Equal(At(14, 18), Assert.Single(await ExtendAsync(lastDay: 14)).Due);

        await Schedule.EndSeriesAsync(Series, dates[0].Due, Cancellation);
        Assert.Equal(0, await CountSeriesAsync());
    }

    [Fact]
    public async Task Edit_MovesADateOffTheSkippedHour_GivesItTheTypedTime()
    {
        var nights = SamplePlan.For([new(At(8, 2), At(8, 8)), new(At(15, 2), At(15, 8))], _paris);
        await Schedule.AddDatesAsync(Series, "key", CreateCommand(SendMessage.Everyone), nights, Cancellation);

        await EditAsync(
            (await ListAsync())[0],
            version => version with { Due = At(9, 2), ValidTo = At(9, 8) },
            includesFollowing: true
        );

        Assert.Equal([At(9, 2), At(16, 2)], (await ListAsync()).Select(date => date.Due));
    }

    [Fact]
    public async Task UsualText_ThatNoDateHas_IsFoundAndErased_AndGoesWithTheLastDate()
    {
        var date = Assert.Single(await AddAsync(weeks: 1));
        await EditAsync(date, version => version with { Text = version.Text with { Summary = "Easter" } });
        var store = Storage.GetService<BulkMessageStore>();

        var text = Assert.Single(await store.ListUsualTextsAsync(Cancellation));
        Assert.Equal("Bin", NotificationContentCodec.Decode(text.Content).Summary);
        await store.EraseUsualTextAsync(
            (await store.FindUsualTextAsync(text.GetRecordId(), Cancellation))!,
            Cancellation
        );
        Assert.Null((await Schedule.FindSeriesAsync(Series, Cancellation))!.Content);

        await Messages.DeleteAsync(await Messages.ListUnfinishedAsync(date.Due, 1, Cancellation), Cancellation);
        Assert.Equal(0, await CountSeriesAsync());
    }

    private ValueTask<int> CountSeriesAsync() =>
        Storage.GetService<Tables>().FindAsync<int>("SELECT count(*) FROM push_series", parameters: null, Cancellation);

    /// <summary>Returns the dates that the extension added.</summary>
    private async Task<List<ListedMessage>> ExtendAsync(int lastDay)
    {
        var before = await ListAsync();
        var series = (await Schedule.FindSeriesAsync(Series, Cancellation))!;
        var dates = series.Rule.GenerateAfter(
            series.LastOriginal,
            DateOnly.FromDateTime(At(lastDay, 12).Date),
            _clock.GetUtcNow()
        );
        var plan = new SeriesPlan(series.Rule, dates.Dates) { ContinuesRule = true, Expires = series.Expires };
        var command = CreateCommand(SendMessage.Everyone) with { Content = series.Content! };
        await Schedule.AddDatesAsync(Series, "extension", command, plan, Cancellation);
        return [.. (await ListAsync()).ExceptBy(before.Select(date => date.Reference), date => date.Reference)];
    }
}
