namespace Actors.Mail;

/// <summary>A row of a table of numbers in an email. In the heading row, the values name the columns.</summary>
public sealed record MailRow(string Label, ImmutableArray<string> Values);
