using System.Reflection;

namespace Actors.ApiKit.Simulation;

/// <summary>
/// Reads and writes a step or a setup as one line, such as <c>Book(Ada, Monday, WithChild: true)</c>.
/// </summary>
internal static class Notation
{
    public static ParameterInfo[] GetParameters(Type record) => record.GetConstructors().Single().GetParameters();

    public static object[] GetArguments(object record) =>
        [.. GetParameters(record.GetType()).Select(parameter => GetArgument(record, parameter))];

    /// <summary>Returns the values that a parameter can have, the plainest first.</summary>
    public static object[] GetChoices(Type parameter) =>
        parameter == typeof(bool) ? [false, true] : [.. Enum.GetValues(parameter).Cast<object>()];

    public static T Create<T>(Type record, IEnumerable<object> arguments) =>
        (T)Activator.CreateInstance(record, arguments.ToArray())!;

    /// <summary>Formats a record. Booleans that are false are left out.</summary>
    public static string Format(object record)
    {
        var arguments = GetParameters(record.GetType())
            .Select(parameter => (parameter.Name, Value: GetArgument(record, parameter)))
            .Where(argument => argument.Value is not false)
            .Select(argument => argument.Value is true ? FormatFlag(argument.Name) : argument.Value);
        return $"{record.GetType().Name}({string.Join(", ", arguments)})";
    }

    /// <summary>
    /// Parses a line. Missing arguments get their plainest value, so that a step can gain parameters.
    /// </summary>
    public static T Parse<T>(string line, IEnumerable<Type> records)
    {
        var words = line.Split(['(', ',', ')'], StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        var record = records.SingleOrDefault(type => type.Name == words[0])
            ?? throw new FormatException($"{line}: there is no {typeof(T).Name} of this name.");
        var rest = words.Skip(1).ToList();
        var parsed = Create<T>(record, GetParameters(record).Select(parameter => TakeArgument(rest, parameter)));
        return rest.Count == 0 ? parsed : throw new FormatException($"{line}: '{rest[0]}' fits no parameter.");
    }

    private static object TakeArgument(List<string> words, ParameterInfo parameter)
    {
        if (parameter.ParameterType == typeof(bool))
        {
            return words.Remove(FormatFlag(parameter.Name));
        }

        if (words.Count == 0 || !Enum.TryParse(parameter.ParameterType, words[0], out var value))
        {
            return GetChoices(parameter.ParameterType)[0];
        }

        words.RemoveAt(0);
        return value;
    }

    private static string FormatFlag(string? name) => $"{name}: true";

    private static object GetArgument(object record, ParameterInfo parameter) =>
        record.GetType().GetProperty(parameter.Name!)!.GetValue(record)!;
}
