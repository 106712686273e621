namespace Actors.Importing;

/// <summary>The order of day and month in dates that do not begin with the year.</summary>
public enum DateOrder
{
    Unknown,
    DayFirst,
    MonthFirst,
}
