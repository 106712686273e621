namespace Actors.Tallying.Attendees;

/// <summary>Stores how many people were expected and arrived on the dates whose rows retention deletes.</summary>
public sealed class DateFigureStore(Tables tables, ArrivalStore arrivals)
{
    private const string Columns = "day integer, session_id uuid, expected integer, arrived integer";

    /// <summary>Returns null if retention has deleted no row of a period.</summary>
    internal async Task<RegisterGap?> FindGapAsync(string campaign, DayRange days, CancellationToken cancellationToken)
    {
        if (await arrivals.FindRowsCompleteFromAsync(campaign, cancellationToken) is not { } from || from <= days.From)
        {
            return null;
        }

        var figures = await tables.ListAsync(
            $"""
            SELECT {Tables.GetColumnNames(Columns)} FROM tally_date_figure
            WHERE campaign = @campaign AND day >= @first AND day <= @last
            """,
            new
            {
                campaign,
                first = days.From.DayNumber,
                last = days.To.DayNumber,
            },
            (FigureRow row) => row.ToFigures(),
            cancellationToken
        );
        return new(from, figures);
    }

    /// <summary>Stores the figures of a register's dates, unless rows of their days have been deleted meanwhile.</summary>
    internal SqlStatement Save(string campaign, Register register)
    {
        var rows = register.Dates.Select(date => new FigureRow(
            date.Day.DayNumber,
            date.Session?.Id ?? Guid.Empty,
            register.CountExpected(date),
            register.CountArrived(date)
        ));
        return new(
            $"""
            INSERT INTO tally_date_figure (campaign, {Tables.GetColumnNames(Columns)})
            SELECT @campaign, item.* FROM {tables.JsonRowsSql("@rows", Columns)}
            WHERE NOT {CampaignLifecycleStore.IsDeletedSql("@campaign")}
              AND NOT EXISTS (SELECT 1 FROM data_gap WHERE subject = @subject AND last_day >= item.day)
            ON CONFLICT DO NOTHING
            """,
            new
            {
                campaign,
                rows = ColumnTypes.ToJson(rows),
                subject = TallyTotals.GetRowsGap(campaign),
            }
        );
    }

    private sealed record FigureRow(int Day, Guid SessionId, int Expected, int Arrived)
    {
        public DateFigures ToFigures() =>
            new(DateOnly.FromDayNumber(Day), SessionId == Guid.Empty ? null : SessionId, Expected, Arrived);
    }
}

/// <summary>The figures that a date of the register had while its rows were complete.</summary>
/// <param name="SessionId">The session, or null for the day itself.</param>
public sealed record DateFigures(DateOnly Day, Guid? SessionId, int Expected, int Arrived);
