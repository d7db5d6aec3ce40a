// SPDX-License-Identifier: Apache-2.0
using System;

namespace VTChain.Runtime
{
    [Replaces(typeof(Exception))]
    static class ExceptionMethods
    {
        public static void Init(Exception self) => self._HResult = unchecked((int)0x80131500);

        public static string GetStackTrace(Exception self, bool needFileInfo) => Faults.Location(self);

        public static string get_Source(Exception self) => self._source;
    }

    [Replaces(typeof(System.Runtime.ExceptionServices.ExceptionDispatchInfo))]
    static class ExceptionDispatchMethods
    {
        public static void Constructor(System.Runtime.ExceptionServices.ExceptionDispatchInfo self, Exception error) =>
            self.m_Exception = error;

        public static void Throw(System.Runtime.ExceptionServices.ExceptionDispatchInfo self) => throw self.m_Exception;
    }
}
