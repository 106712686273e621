using Xunit.v3;

namespace Actors.ApiKit;

/// <summary>The recorded import plans, in one text file per test class. An empty line separates the plans.</summary>
internal static class GoldenPlanFile
{
    private const string UpdateVariable = "ACTORS_UPDATE_PLANS";

    private static readonly Lock s_lock = new();
    private static readonly Dictionary<string, SortedDictionary<string, string>> s_files = [];

    /// <param name="number">The position of the import in the current test, from 1.</param>
    public static void Verify(int number, string plan)
    {
        var test = (IXunitTest)TestContext.Current.Test!;
        var testClass = test.TestMethod.TestClass.Class;
        var project = testClass.Assembly.GetName().Name!["Actors.".Length..];
        var file = $"tests/{project}/Rules/Import/Plans/{testClass.Name}.txt";
        var arguments = TextHash.ToHex(JsonSerializer.Serialize(test.TestMethodArguments), bytes: 3);
        var theoryCase = test.TestMethodArguments.Length == 0 ? "" : $", case {arguments}";
        var heading = $"# {test.TestMethod.MethodName}{theoryCase}, import {number}";
        var actual = $"{heading}\n{plan}".Trim();
        lock (s_lock)
        {
            var path = Repository.PathOf(file);
            var plans = Load(path);
            if (Environment.GetEnvironmentVariable(UpdateVariable) is not null)
            {
                plans[heading] = actual;
                File.WriteAllText(path, string.Join("\n\n", plans.Values) + "\n");
            }

            var recorded = plans.GetValueOrDefault(heading, "(none)");
            Assert.True(
                recorded == actual,
                $"The plan differs from {file}. If that is intended, run the test with {UpdateVariable}=true.\n"
                    + $"Recorded:\n{recorded}\nActual:\n{actual}"
            );
        }
    }

    private static SortedDictionary<string, string> Load(string path)
    {
        if (!s_files.TryGetValue(path, out var plans))
        {
            var text = File.Exists(path) ? File.ReadAllText(path) : "";
            var blocks = text.Split("\n\n", StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
            plans = new(blocks.ToDictionary(block => block.Split('\n', 2)[0]), StringComparer.Ordinal);
            s_files.Add(path, plans);
        }

        return plans;
    }
}
