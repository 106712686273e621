using System.Text.Json.Serialization;

namespace Actors.Printing.Tests.Simulation;

/// <summary>The value in which a form or a row differs from a person's usual ones.</summary>
internal enum Variation
{
    Usual,
    OtherSurname,
    OtherNumber,
}

/// <summary>What staff enter about a member. The student number never changes, so it identifies the person.</summary>
internal sealed record Identity(string Surname, string UnionNumber, string StudentNumber)
{
    [JsonIgnore]
    public Person Person => Enum.Parse<Person>(StudentNumber[1..]);

    public static Identity Of(Person person, Variation variation = Variation.Usual) =>
        new(
            $"{person}{(variation is Variation.OtherSurname ? "field" : "ton")}".ToUpperInvariant(),
            $"{(variation is Variation.OtherNumber ? 2 : 1)}000{(int)person}",
            $"S{(int)person}"
        );

    public static Identity Read(JsonNode member) => member.Deserialize<Identity>(JsonSerializerOptions.Web)!;
}
