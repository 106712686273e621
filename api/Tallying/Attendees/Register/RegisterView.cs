namespace Actors.Api.Tallying.Attendees;

/// <summary>One page of a register. Its totals cover the whole period and all people, whatever the search.</summary>
/// <param name="Rows">The page's people, and the number of those who match the search.</param>
/// <param name="Columns">The page's dates, and the number of all dates.</param>
/// <param name="Visitors">The number of people who attended at least one date.</param>
/// <param name="Unidentified">The number of rows that stand for a ticket, because it identifies no person.</param>
/// <param name="CompleteFrom">See <see cref="Register.CompleteFrom"/>.</param>
public sealed record RegisterView(
    EventDetails Details,
    ListPage<RegisterRow> Rows,
    int PersonOffset,
    ListPage<RegisterColumn> Columns,
    int DateOffset,
    int People,
    int Visitors,
    int Unidentified,
    DateOnly? CompleteFrom
)
{
    internal static RegisterView Create(Register register, RegisterQuery query, DateTimeOffset now)
    {
        var begunCount = register.Dates.Count(date => register.Rules.HasBegun(date, now));
        var lastDateOffset = Math.Max(0, register.Dates.Count - RegisterQuery.DatesPerPage);
        var dateOffset = Math.Clamp(query.DateOffset ?? begunCount - RegisterQuery.DatesPerPage, 0, lastDateOffset);
        var columns = register
            .Dates.Skip(dateOffset)
            .Take(RegisterQuery.DatesPerPage)
            .Select(date => new RegisterColumn(date, register.Rules.HasBegun(date, now), register.CountArrived(date)))
            .ToList();

        var search = new NameQuery(query.Search);
        var matching = register
            .People.Where(person =>
                search.Words.Count == 0 || search.Matches([person.Main.Name, person.Main.Recipient])
            )
            .ToList();
        var lastPage = Math.Max(0, matching.Count - 1) / RegisterQuery.PeoplePerPage;
        var personOffset = Math.Clamp(query.PersonOffset, 0, lastPage * RegisterQuery.PeoplePerPage);
        var rows = Sort(matching, query.Order).Skip(personOffset).Take(RegisterQuery.PeoplePerPage);
        return new(
            register.Rules.EntryRules.Event,
            new([.. rows.Select(CreateRow)], matching.Count),
            personOffset,
            new(columns, register.Dates.Count),
            dateOffset,
            register.People.Count,
            Visitors: register.People.Count(person => person.Marks.Any()),
            Unidentified: register.People.Count(person => person.IsUnidentified),
            register.CompleteFrom
        );

        RegisterRow CreateRow(RegisterPerson person) =>
            new(
                person.Main.Certificate,
                person.Main.Name,
                person.Main.HasBuyerName,
                person.Main.Recipient,
                person.Main.IsErased,
                person.GetCountedDates(register.Rules.EntryRules.Event).Count(),
                columns.ConvertAll(column => new RegisterCell(
                    register.GetStatus(person, column.Date),
                    person.ChooseTicket(column.Date).Certificate
                ))
            );
    }

    private static IEnumerable<RegisterPerson> Sort(List<RegisterPerson> people, RegisterOrder order)
    {
        var bySurname = Register.SortBySurname(people);
        return order switch
        {
            RegisterOrder.MostAttended => bySurname.OrderByDescending(person => person.Dates.Count()),
            RegisterOrder.LeastAttended => bySurname.OrderBy(person => person.Dates.Count()),
            _ => bySurname,
        };
    }
}

public sealed record RegisterColumn(AttendanceDate Date, bool HasBegun, int Arrived);

/// <param name="Certificate">One of the person's certificates.</param>
/// <param name="Attended">The number of dates that the person attended in the period.</param>
/// <param name="Cells">One for each column.</param>
public sealed record RegisterRow(
    Guid Certificate,
    string Name,
    bool HasBuyerName,
    string Recipient,
    bool IsErased,
    int Attended,
    IReadOnlyList<RegisterCell> Cells
);

/// <param name="Certificate">The certificate that a tick of this cell names.</param>
public sealed record RegisterCell(RegisterStatus Status, Guid Certificate);
