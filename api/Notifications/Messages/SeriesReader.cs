namespace Actors.Api.Notifications;

/// <summary>Reads how a repeated message would go on, for the form that extends it and for the extension.</summary>
internal sealed class SeriesReader(MessageSchedule schedule, PushHistory history, PublicOptions organisation)
{
    /// <exception cref="ProblemException">The series has no dates.</exception>
    public async Task<SeriesContinuation> ReadAsync(string series, CancellationToken cancellationToken)
    {
        var stored = await schedule.FindSeriesAsync(Ids.EnsureValid(series), cancellationToken);
        var limit = stored is null ? SeriesContinuation.MaxDates : 1;
        var dates = await history.ListSeriesAsync(series, new(Limit: limit), cancellationToken);
        if (dates.Items is not [var last, ..])
        {
            throw new ProblemException(PushProblems.NotificationUnknown);
        }

        return stored is null
            ? SeriesContinuation.Propose(dates, organisation.Zone)
            : SeriesContinuation.From(stored, last, organisation.Zone);
    }
}
