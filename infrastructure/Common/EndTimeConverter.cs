namespace Actors;

/// <summary>A <see cref="TimeConverter"/> for the end of a period. A date without a time includes that day.</summary>
public sealed class EndTimeConverter : TimeConverter
{
    public EndTimeConverter() => IsEnd = true;
}
