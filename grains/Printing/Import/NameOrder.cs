namespace Actors.Printing;

/// <summary>Where a column of full names has the surname.</summary>
/// <param name="Answer">The answer as it is written in the API.</param>
/// <param name="Parts">The number of parts that make up the surname, or 0 for the whole cell.</param>
internal sealed record NameOrder(string Answer, LocalizableText Label, bool IsSurnameFirst, int Parts)
{
    public static NameOrder GivenFirst { get; } =
        new("givenFirst", Translatable("First name first"), IsSurnameFirst: false, Parts: 1);

    public static NameOrder SurnameFirst { get; } =
        new("surnameFirst", Translatable("Last name first"), IsSurnameFirst: true, Parts: 1);

    public static NameOrder Whole { get; } =
        new("whole", Translatable("The whole cell is the last name"), IsSurnameFirst: true, Parts: 0);

    public static IReadOnlyList<NameOrder> All { get; } =
    [
        GivenFirst,
        SurnameFirst,
        new("givenFirstDouble", Translatable("First name, then two last names"), IsSurnameFirst: false, Parts: 2),
        new("surnameFirstDouble", Translatable("Two last names, then first name"), IsSurnameFirst: true, Parts: 2),
        Whole,
    ];
}
