namespace Actors.Platform.Tests.Stores;

/// <summary>Finds the recorded values that today's answer lacks. Today's may have further members.</summary>
internal sealed class AnswerComparer(IReadOnlyList<Difference> differences)
{
    public IEnumerable<string> Compare(JsonNode? recorded, JsonNode? today, string pointer = "")
    {
        if (IsListed(difference => difference.Ignore, pointer))
        {
            return [];
        }

        return (recorded, today) switch
        {
            (JsonObject members, JsonObject now) => members.SelectMany(member =>
                Compare(
                    member.Value,
                    now[FindNewName($"{pointer}/{member.Key}") ?? member.Key],
                    $"{pointer}/{member.Key}"
                )
            ),
            (JsonArray items, JsonArray now) => CompareItems(items, now, pointer),
            (JsonArray, JsonObject page) when FindNewName(pointer) is { } name => Compare(
                recorded,
                page[name],
                pointer
            ),
            _ when JsonNode.DeepEquals(recorded, today) => [],
            _ => [$"{pointer} was {Quote(recorded)} and is {Quote(today)}"],
        };
    }

    private static string Quote(JsonNode? value) =>
        value?.ToJsonString() is { } text ? string.Concat(text.Take(300)) : "null";

    private static bool Matches(ReadOnlySpan<string> pattern, ReadOnlySpan<string> path) =>
        pattern switch
        {
            [] => path.IsEmpty,
            ["**", .. var rest] => Matches(rest, path) || (!path.IsEmpty && Matches(pattern, path[1..])),
            [var first, .. var rest] => !path.IsEmpty && (first == "*" || first == path[0]) && Matches(rest, path[1..]),
        };

    private List<string> CompareItems(JsonArray recorded, JsonArray today, string pointer)
    {
        var isGrowing = IsListed(difference => difference.Growing, pointer);
        if (!isGrowing && recorded.Count != today.Count)
        {
            return [$"{pointer} had {recorded.Count} items and has {today.Count}: {Quote(today)}"];
        }

        if (!isGrowing && !IsListed(difference => difference.Unordered, pointer))
        {
            return [.. recorded.SelectMany((item, index) => Compare(item, today[index], $"{pointer}/{index}"))];
        }

        List<string> problems = [];
        var unmatched = today.ToList();
        foreach (var (index, item) in recorded.Index())
        {
            var findings = unmatched.ConvertAll(other => Compare(item, other, $"{pointer}/{index}").ToList());
            var match = findings.FindIndex(found => found.Count == 0);
            if (match >= 0)
            {
                unmatched.RemoveAt(match);
            }
            else
            {
                problems.AddRange(findings.MinBy(found => found.Count) ?? [$"{pointer}/{index} is missing"]);
            }
        }

        return problems;
    }

    private string? FindNewName(string pointer) =>
        differences
            .SelectMany(difference => difference.Renamed ?? [])
            .FirstOrDefault(renamed => Matches(renamed.Key.Split('/'), pointer.Split('/')))
            .Value;

    private bool IsListed(Func<Difference, string[]?> getPatterns, string pointer) =>
        differences
            .SelectMany(difference => getPatterns(difference) ?? [])
            .Any(pattern => Matches(pattern.Split('/'), pointer.Split('/')));
}
