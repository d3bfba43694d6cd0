using System.Collections.Concurrent;
using System.Linq.Expressions;
using System.Reflection;
using Faultline.Simulation.Searches;

namespace Faultline.Workbench.Searches;

/// <summary>Finds the observed properties of messages and operations by reflection, once per process for each type.</summary>
internal static class ReflectedShape
{
    private static readonly ConcurrentDictionary<Type, MessageShape> Known = new();

    /// <summary>The places of all names of fields, so that nodes can remember the highest number of each.</summary>
    private static readonly ConcurrentDictionary<string, int> Places = new();

    private static int _places;

    public static MessageShape Of(Type type) => Known.GetOrAdd(type, static type =>
    {
        var message = Expression.Variable(type);
        (MessageShape.Field Field, Expression Value)[] fields = [.. FieldsOf(type, message).Take(MessageShape.MaxFields)];
        return new MessageShape(type.Name)
        {
            Fields = [.. fields.Select(static field => field.Field)],
            Read = Reader(message, [.. fields.Select(static field => field.Value)]),
            Key = type.GetProperty("Key") is { } key && key.PropertyType == typeof(string) ? KeyReader(type, key) : null,
        };
    });

    private static IEnumerable<(MessageShape.Field Field, Expression Value)> FieldsOf(Type type, Expression message)
    {
        foreach (var property in type.GetProperties(BindingFlags.Instance | BindingFlags.Public))
        {
            var of = property.PropertyType;
            if (property.GetIndexParameters().Length > 0 || of == typeof(NodeId) || of.IsByRefLike) continue;
            var value = Expression.Property(message, property);
            if (IsNumber(of)) yield return (Field(property), value);
            else if (of == typeof(bool)) yield return (Field(property, isSmall: true), Expression.Condition(value, Number(1), Number(0)));
            else if (of.IsEnum) yield return (Field(property, isSmall: true), value);
            else if (of.IsSZArray) yield return (Field(property, isSmall: true), SizeOf(value));
            else if (of.IsValueType && typeof(IComparable<>).MakeGenericType(of).IsAssignableFrom(of)
                && of.GetProperties().FirstOrDefault(static part => IsNumber(part.PropertyType)) is { } number)
                yield return (Field(property), Expression.Property(value, number));
        }
    }

    private static MessageShape.Field Field(PropertyInfo property, bool isSmall = false) =>
        new(property.Name, Places.GetOrAdd(property.Name, static _ => Interlocked.Increment(ref _places)), isSmall);

    private static bool IsNumber(Type type) => type == typeof(long) || type == typeof(int) || type == typeof(ulong);

    private static ConstantExpression Number(long value) => Expression.Constant(value);

    /// <summary>The size of an array in three classes: none, one or more. A larger number says little.</summary>
    private static ConditionalExpression SizeOf(Expression array) => Expression.Condition(
        Expression.Equal(array, Expression.Constant(null, array.Type)),
        Number(0),
        Expression.Call(typeof(Math), nameof(Math.Min), null, Number(2), Expression.Convert(Expression.ArrayLength(array), typeof(long))));

    /// <summary>One piece of code for all fields: a call for each would take longer than the rest.</summary>
    private static Action<object, long[]> Reader(ParameterExpression message, Expression[] values)
    {
        var (source, into) = (Expression.Parameter(typeof(object)), Expression.Parameter(typeof(long[])));
        var steps = values.Select((value, place) => (Expression)Expression.Assign(
            Expression.ArrayAccess(into, Expression.Constant(place)), Expression.Convert(value, typeof(long))));
        var body = Expression.Block(
            typeof(void), [message], [Expression.Assign(message, Expression.Convert(source, message.Type)), .. steps]);
        return Expression.Lambda<Action<object, long[]>>(body, source, into).Compile();
    }

    private static Func<object, string> KeyReader(Type type, PropertyInfo key)
    {
        var source = Expression.Parameter(typeof(object));
        return Expression.Lambda<Func<object, string>>(Expression.Property(Expression.Convert(source, type), key), source).Compile();
    }
}
